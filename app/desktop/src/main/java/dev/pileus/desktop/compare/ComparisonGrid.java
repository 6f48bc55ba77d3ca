package dev.pileus.desktop.compare;

import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.compare.Comparison.Column;
import dev.pileus.model.compare.ComparisonRow;
import dev.pileus.model.compare.ComparisonRow.Weight;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Lays out the rows of a comparison, with one column for each group of equal members.
final class ComparisonGrid {
    /// The shares of the width, in percent. The consequence takes the rest.
    private static final double TITLE = 22;

    private static final double ALL_VALUES = 48;
    private static final double ONE_VALUE = 15;

    /// The most members that the tooltip of a column names.
    private static final int NAMED = 60;

    private final List<Column> columns;
    private final Messages messages;
    private final List<Double> widths = new ArrayList<>(List.of(TITLE));

    ComparisonGrid(List<Column> columns, Messages messages) {
        this.columns = columns;
        this.messages = messages;
        double value = Math.min(ONE_VALUE, ALL_VALUES / columns.size());
        widths.addAll(Collections.nCopies(columns.size(), value));
        widths.add(100 - TITLE - value * columns.size());
    }

    /// Builds the table.
    ///
    /// @param links gives the link that stands below a row's consequence
    Node of(List<ComparisonRow> rows, Function<ComparisonRow, Optional<Button>> links) {
        var table = new VBox(heading());
        table.setId("compare-table");
        rows.forEach(row -> table.getChildren().add(line(row, links.apply(row))));
        return table;
    }

    private Node heading() {
        var cells = new ArrayList<Node>(List.of(new Label()));
        for (var column : columns) {
            var names =
                    columns.size() == 1
                            ? Phrase.of("compare.heading.all", column.members().size())
                            : column.title();
            var title = Widgets.uncut(messages.text(names), "compare-heading");
            title.setTooltip(
                    Widgets.tooltip(messages.text(Phrase.firstOf(column.members(), NAMED, ", "))));
            cells.add(title);
        }
        cells.add(Widgets.uncut(messages.text("compare.heading.follows"), "compare-heading"));
        return line(cells);
    }

    private Node line(ComparisonRow row, Optional<Button> link) {
        boolean matters = row.weight() == Weight.MATTERS;
        var title = Widgets.uncut(messages.text(row.trait().title()), "compare-title");
        title.setGraphic(
                Icons.of(
                        switch (row.weight()) {
                            case MATTERS -> MaterialDesignA.ALERT_CIRCLE;
                            case SHOWN -> MaterialDesignC.CIRCLE_OUTLINE;
                            case EQUAL -> MaterialDesignC.CHECK;
                        }));
        title.setAccessibleHelp(matters ? messages.text("compare.matters") : null);
        var cells = new ArrayList<Node>(List.of(title));
        var deviating = Set.copyOf(row.deviating());
        for (var column : columns) {
            var value = Widgets.uncut(messages.text(row.text(column.members())), "compare-value");
            if (column.members().stream().anyMatch(deviating::contains)) {
                value.getStyleClass().add("deviating");
            }
            cells.add(value);
        }
        var follows = new VBox(4, Widgets.uncut(messages.text(row.follows()), "compare-follows"));
        link.ifPresent(follows.getChildren()::add);
        cells.add(follows);
        var line = line(cells);
        return matters ? Widgets.styled(line, "matters") : line;
    }

    private Node line(List<Node> cells) {
        var line = Widgets.divided(new GridPane(12, 0), widths);
        line.addRow(0, cells.toArray(Node[]::new));
        cells.forEach(cell -> GridPane.setFillHeight(cell, false));
        return Widgets.styled(line, "compare-row");
    }
}
