package dev.pileus.desktop.definitions;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.definitions.ConfigOptions.ConfigOption;
import dev.pileus.model.text.Messages;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;

/// Draws the header of a column of a [MemberGrid], and gives the header and the fields the same
/// width.
final class GridColumn {
    private static final double SWITCH_WIDTH = 56;
    private static final double LEAST_WIDTH = 60;
    private static final double INPUT_HEIGHT = 30;

    /// The width in pixels of one character in a column header, with room for wide fonts.
    private static final double CHARACTER = 6.4;

    private GridColumn() {}

    static String id(ConfigOption column) {
        return column.key().replace('.', '-');
    }

    /// Returns a column's header, whose tooltip has the key's description and its full default
    /// value.
    static Node head(ConfigOption column, Messages messages) {
        var head =
                new Label(
                        column.isSwitch()
                                ? messages.text("definitions.switch." + column.key())
                                : column.key());
        head.setId("head-" + id(column));
        var usual =
                column.usual().isEmpty() ? "" : messages.text("definitions.usual", column.usual());
        head.setTooltip(
                Widgets.tooltip((column.key() + "\n" + column.summary() + "\n" + usual).strip()));
        size(head, column);
        head.setMinHeight(0);
        return head;
    }

    static void size(Region node, ConfigOption column) {
        if (column.isSwitch()) {
            fix(node, SWITCH_WIDTH);
            return;
        }
        double least = Math.max(LEAST_WIDTH, Math.ceil(CHARACTER * column.key().length()));
        node.setMinWidth(least);
        node.setMinHeight(INPUT_HEIGHT);
        node.setPrefWidth(Math.max(least, column.key().equals("size") ? 80 : 150));
        Widgets.stretch(node);
    }

    static void fix(Region node, double width) {
        node.setMinWidth(width);
        node.setPrefWidth(width);
        node.setMaxWidth(width);
    }
}
