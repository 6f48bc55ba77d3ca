package dev.pileus.desktop.instances.forms;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.stream.Stream;
import javafx.geometry.HPos;
import javafx.scene.Node;
import javafx.scene.layout.GridPane;

/// The five columns in which the rows of a form line up.
public final class FormColumns {
    private static final List<Integer> PERCENT = List.of(25, 21, 18, 20, 16);

    private FormColumns() {}

    /// Returns a row of name, value, origin, effect and action, or the first of them.
    public static GridPane row(Node... cells) {
        var row = Widgets.divided(Widgets.styled(new GridPane(14, 4), "form-row"), PERCENT);
        row.getColumnConstraints().getLast().setHalignment(HPos.RIGHT);
        row.addRow(0, cells);
        return row;
    }

    static GridPane heads(Messages messages) {
        return row(
                Stream.of("setting", "value", "origin", "effect")
                        .map(head ->
                                Widgets.label(messages.text("forms.head." + head), "form-head"))
                        .toArray(Node[]::new));
    }
}
