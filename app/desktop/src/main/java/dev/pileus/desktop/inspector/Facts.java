package dev.pileus.desktop.inspector;

import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;

/// Shows an entity's properties as rows, names on the left and values on the right. Values can be
/// copied.
final class Facts {
    private final Pane place;
    private final Messages messages;
    private List<Fact.Line> shown = List.of();

    Facts(Pane place, Messages messages) {
        this.place = place;
        this.messages = messages;
    }

    /// Replaces the displayed facts, omitting those with a blank value. Does nothing if the rows
    /// are unchanged, to avoid flicker.
    void show(List<Fact> facts) {
        var lines =
                facts.stream()
                        .map(fact -> fact.in(messages))
                        .filter(line -> !line.value().isBlank())
                        .toList();
        if (lines.equals(shown)) {
            return;
        }
        shown = lines;
        place.getChildren().setAll(lines.stream().map(this::row).toList());
    }

    private Node row(Fact.Line line) {
        var row = new HBox(16, name(line), value(line));
        row.getStyleClass().add("fact");
        return row;
    }

    private static Node name(Fact.Line line) {
        var name = Widgets.label(line.title(), "fact-name");
        name.setMinWidth(Label.USE_PREF_SIZE);
        return name;
    }

    private Node value(Fact.Line line) {
        var value = Widgets.wrapped(line.value(), "fact-value");
        Widgets.stretch(value);
        var copy = new MenuItem(messages.text("inspector.copy"));
        copy.setOnAction(_ -> Widgets.copyToClipboard(line.value()));
        value.setContextMenu(new ContextMenu(copy));
        return value;
    }
}
