package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;

/// Shows that the map displays a past state: tints it, puts the time in the toolbar and, if it has
/// no members, says why.
final class PastLabels {
    private static final PseudoClass PAST = PseudoClass.getPseudoClass("past");

    private final Messages messages;
    private final Pane root;
    private final Label date = new Label();
    private final Label absence = Widgets.wrapped("", "empty-detail");

    PastLabels(Messages messages, Pane root, Pane toolbar) {
        this.messages = messages;
        this.root = root;
        date.setId("map-date");
        date.setMinWidth(Region.USE_PREF_SIZE);
        date.managedProperty().bind(date.visibleProperty());
        absence.setId("map-absence");
        absence.setMouseTransparent(true);
        toolbar.getChildren().add(date);
        root.getChildren().add(absence);
    }

    void show(Optional<PastMap> past) {
        root.pseudoClassStateChanged(PAST, past.isPresent());
        date.setVisible(past.isPresent());
        date.setText(past.map(map -> messages.text(map.caption())).orElse(""));
        absence.setText(past.flatMap(PastMap::absence).map(messages::text).orElse(""));
        absence.setVisible(!absence.getText().isEmpty());
    }
}
