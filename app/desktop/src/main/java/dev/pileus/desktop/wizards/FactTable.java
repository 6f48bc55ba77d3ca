package dev.pileus.desktop.wizards;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;

/// Renders a two-column table of names and values.
public final class FactTable {
    private FactTable() {}

    /// A row of the table: a name and its value.
    ///
    /// @param code whether the value is monospaced, for comparing it character by character
    public record Fact(Phrase name, Phrase value, boolean code) {
        public Fact(String name, Phrase value) {
            this(Phrase.of(name), value, false);
        }
    }

    public static Node of(Messages messages, List<Fact> facts) {
        var grid = new GridPane();
        grid.getStyleClass().add("problem-facts");
        for (var fact : facts) {
            var name = Widgets.label(messages.text(fact.name()), "fact-name");
            name.setMinWidth(Label.USE_PREF_SIZE);
            GridPane.setValignment(name, VPos.TOP);
            var value = Widgets.wrapped(messages.text(fact.value()));
            if (fact.code()) {
                value.getStyleClass().add("mono");
            }
            grid.addRow(grid.getRowCount(), name, value);
        }
        return grid;
    }
}
