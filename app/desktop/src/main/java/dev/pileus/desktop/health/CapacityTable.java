package dev.pileus.desktop.health;

import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Shows the memory and CPU usage of each failure domain, and the effects of evacuating and of
/// losing it. A long list is paged, with the worst domains first.
final class CapacityTable {
    private static final int PAGE = 12;
    private static final double BUSY = 0.9;
    private static final List<Tone> WORST_FIRST =
            List.of(Tone.DANGER, Tone.CAUTION, Tone.NEUTRAL, Tone.OK);

    /// The share of the width that each column takes, in percent.
    private static final List<Integer> COLUMNS = List.of(14, 21, 21, 22, 22);

    private final Messages messages;
    private final HealthRows rows;
    private List<CapacityLine> domains = List.of();
    private int shown = PAGE;

    CapacityTable(Messages messages, VBox box) {
        this.messages = messages;
        this.rows = new HealthRows(box);
        box.setSpacing(9);
    }

    void show(List<CapacityLine> newest) {
        domains =
                newest.size() <= PAGE
                        ? newest
                        : newest.stream()
                                .sorted(
                                        Comparator.comparingInt(
                                                one -> WORST_FIRST.indexOf(one.ifItFails().tone())))
                                .toList();
        draw();
    }

    private void draw() {
        if (!domains.isEmpty()) {
            rows.add(
                    COLUMNS,
                    () ->
                            line(
                                    Stream.of("capacity", "memory", "cpu", "evacuated", "fails")
                                            .map(key ->
                                                    Widgets.uncut(
                                                            messages.text("health.heading." + key),
                                                            "health-heading"))
                                            .toArray(Node[]::new)));
        }
        domains.stream().limit(shown).forEach(this::add);
        int left = domains.size() - shown;
        if (left > 0) {
            var text = messages.text("health.more", Math.min(PAGE, left), left);
            rows.add(
                    text,
                    () ->
                            HealthRows.link(
                                    text,
                                    "health-page-on",
                                    () -> {
                                        shown += PAGE;
                                        draw();
                                    }));
        }
        rows.commit();
    }

    private void add(CapacityLine line) {
        var row = line.row();
        var domain = row.capacity();
        var memory =
                messages.text(
                        Phrase.of(
                                "health.capacity.memory",
                                new Phrase.Bytes(domain.memoryUsed()),
                                new Phrase.Bytes(domain.memoryTotal())));
        var cpu = messages.text("health.capacity.cpu", row.load().orElse(-1));
        rows.add(
                List.of(domain.domain(), memory, cpu, line.ifEvacuated(), line.ifItFails()),
                () -> {
                    var name = Widgets.uncut(domain.domain(), "health-name");
                    name.setWrapText(false);
                    return line(
                            name,
                            bar(domain.memoryShare(), memory),
                            bar(row.load(), cpu),
                            outcome(
                                    line.ifEvacuated(),
                                    !line.ifEvacuated().equals(line.ifItFails())),
                            outcome(line.ifItFails(), true));
                });
    }

    /// Returns the cell of an effect, with the explanation as its tooltip.
    ///
    /// @param explained whether an unknown effect also has the explanation below it
    private Node outcome(Remark outcome, boolean explained) {
        var detail = messages.text(outcome.detail());
        var label = Widgets.uncut(messages.text(outcome.headline()), "health-outcome");
        ToneStyle.paint(label, outcome.tone());
        label.setAccessibleHelp(detail);
        label.setTooltip(new Tooltip(detail));
        return explained && outcome.tone() == Tone.NEUTRAL
                ? new VBox(label, Widgets.uncut(detail, "health-minor"))
                : label;
    }

    private Node bar(OptionalDouble share, String text) {
        if (share.isEmpty()) {
            return Widgets.uncut(messages.text("health.capacity.untold"), "health-detail");
        }
        var bar = new ProgressBar(Math.min(1, share.getAsDouble()));
        ToneStyle.paint(bar, share.getAsDouble() > BUSY ? Tone.DANGER : Tone.ACCENT);
        bar.setMaxWidth(Double.MAX_VALUE);
        bar.setPrefHeight(8);
        bar.setMinHeight(8);
        bar.setAccessibleText(text);
        bar.setTooltip(new Tooltip(text));
        HBox.setHgrow(bar, Priority.ALWAYS);
        var percent =
                Widgets.uncut(messages.quantities().share(share.getAsDouble()), "health-minor");
        percent.setMinWidth(48);
        return Widgets.row(8, bar, percent);
    }

    private static Node line(Node... cells) {
        var line = Widgets.divided(new GridPane(14, 0), COLUMNS);
        line.addRow(0, cells);
        Stream.of(cells)
                .forEach(cell -> {
                    GridPane.setValignment(cell, VPos.TOP);
                    GridPane.setFillHeight(cell, false);
                });
        return line;
    }
}
