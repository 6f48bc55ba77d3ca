package dev.pileus.desktop.fleet;

import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.fleet.ClusterSummary;
import dev.pileus.model.fleet.FleetColumn;
import dev.pileus.model.fleet.FleetEntry;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import javafx.geometry.HPos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// The nodes of one cluster in the list of all clusters.
final class FleetRow {
    /// The share of the width that each column takes, in percent.
    private static final List<Integer> WIDTHS = List.of(15, 29, 8, 9, 9, 11, 13, 6);

    private final Messages messages;
    private final FleetWorkflow workflow;
    private final Label finding = Widgets.uncut("", "fleet-finding");
    private final Tooltip detail = new Tooltip();
    private final Map<FleetColumn, Label> cells = new EnumMap<>(FleetColumn.class);
    private final Button open = Widgets.styled(new Button(), "link");
    private final GridPane line;

    FleetRow(String name, Messages messages, FleetWorkflow workflow) {
        this.messages = messages;
        this.workflow = workflow;
        for (var column : FleetColumn.values()) {
            cells.put(
                    column,
                    Widgets.uncut(
                            "", column == FleetColumn.ACCESS ? "fleet-access" : "fleet-cell"));
        }
        detail.setWrapText(true);
        detail.setMaxWidth(520);
        open.setMinWidth(Region.USE_PREF_SIZE);
        GridPane.setHalignment(open, HPos.RIGHT);
        line =
                line(
                        Stream.concat(
                                Stream.of(Widgets.uncut(name, "fleet-name"), finding),
                                cells.values().stream()));
        line.addRow(0, open);
        line.setId("fleet-row-" + name);
    }

    static Node header(Messages messages) {
        return line(
                Stream.concat(
                                Stream.of(
                                        Phrase.of("fleet.column.cluster"),
                                        Phrase.of("fleet.column.finding")),
                                Stream.of(FleetColumn.values()).map(FleetColumn::title))
                        .map(title ->
                                Widgets.uncut(
                                        messages.text(title).toUpperCase(Locale.ROOT),
                                        "fleet-heading")));
    }

    /// Updates the row, and returns its node.
    Node show(ClusterSummary summary) {
        finding.setText(messages.text(summary.finding().headline()));
        finding.setGraphic(Icons.of(icon(summary.condition())));
        ToneStyle.paint(finding, summary.finding().tone());
        detail.setText(messages.text(summary.finding().detail()));
        finding.setTooltip(detail.getText().isEmpty() ? null : detail);
        cells.forEach(
                (column, cell) -> cell.setText(column.of(summary).map(messages::text).orElse("–")));
        open.setText(
                messages.text(
                        summary.recovery() == ClusterSummary.Recovery.LOG_IN
                                ? "fleet.logIn"
                                : "fleet.open"));
        open.setAccessibleText(open.getText() + " " + summary.entry().name());
        open.setAccessibleHelp(finding.getText() + " " + detail.getText());
        switch (summary.entry()) {
            case FleetEntry.Usable usable ->
                    open.setOnAction(_ -> workflow.open(usable, summary.condition()));
            case FleetEntry.Faulty _ -> open.setVisible(false);
        }
        return line;
    }

    private static Ikon icon(ClusterSummary.Condition condition) {
        return switch (condition) {
            case ERRORS -> MaterialDesignC.CLOSE_CIRCLE;
            case WARNINGS -> MaterialDesignA.ALERT_CIRCLE;
            case HEALTHY -> MaterialDesignC.CHECK_CIRCLE;
            case CHECKING -> MaterialDesignC.CLOCK_OUTLINE;
            case PARTLY_KNOWN, UNKNOWN -> MaterialDesignC.CIRCLE_OUTLINE;
        };
    }

    private static GridPane line(Stream<Label> cells) {
        var line = Widgets.divided(Widgets.styled(new GridPane(10, 0), "fleet-row"), WIDTHS);
        line.addRow(0, cells.toArray(Node[]::new));
        return line;
    }
}
