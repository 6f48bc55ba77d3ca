package dev.pileus.desktop.inspector;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.internal.status.VerdictRow;
import dev.pileus.model.plan.internal.RebootAssessment;
import dev.pileus.model.status.RebootWords;
import dev.pileus.model.text.Messages;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/// Draws the rows of "Safe to reboot?", one for each service, and the links that settle an unknown
/// answer.
final class VerdictPane {
    private final VBox place;
    private final VBox rows = new VBox(8);
    private final Messages messages;
    private final FlowPane links = new FlowPane(12, 0);

    VerdictPane(VBox place, Messages messages, Actions actions) {
        this.place = place;
        this.messages = messages;
        for (var action : List.of("services.hosts", "services.again")) {
            var link =
                    Widgets.button(
                            action.replace('.', '-'),
                            messages.text(action),
                            () -> actions.run(action));
            link.getStyleClass().add("link");
            links.getChildren().add(link);
        }
        place.getChildren().setAll(rows, links);
        clear();
    }

    void clear() {
        Widgets.show(place, false);
    }

    void show(RebootAssessment assessment) {
        var verdict = assessment.verdict();
        rows.getChildren().setAll(VerdictRow.of(assessment).stream().map(this::row).toList());
        Widgets.show(links, !verdict.services().isEmpty());
        Widgets.show(place, true);
    }

    private Node row(VerdictRow row) {
        var icon =
                Icons.of(
                        switch (row.answer()) {
                            case NOW, AFTER_EVACUATION -> MaterialDesignC.CHECK_CIRCLE;
                            case WAIT -> MaterialDesignC.CLOCK;
                            case UNKNOWN -> MaterialDesignH.HELP_CIRCLE;
                            case NO -> MaterialDesignC.CLOSE_CIRCLE;
                        });
        var title = new Label(messages.text(row.title()), icon);
        title.getStyleClass().add("verdict-title");
        title.setAccessibleText(
                title.getText() + ": " + messages.text(RebootWords.answer(row.answer())));
        var ground = Widgets.uncut(messages.text(row.ground()), "verdict-detail");
        var age = Widgets.label(messages.text(row.age(messages.moments().now())), "quiet-text");
        var box = new VBox(2, new FlowPane(6, 0, title, age), ground);
        box.getStyleClass().add("verdict-row");
        ToneStyle.paint(box, RebootWords.tone(row.answer()));
        return box;
    }
}
