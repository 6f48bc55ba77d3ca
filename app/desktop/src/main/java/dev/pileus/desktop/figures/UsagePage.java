package dev.pileus.desktop.figures;

import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.model.figures.Figure;
import dev.pileus.model.figures.UsageCurves;
import dev.pileus.model.figures.UsageSample;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import javafx.scene.Node;

/// The charts of one instance's CPU, memory, network and disk usage, on a common time axis.
final class UsagePage {

    private final List<UsageChart> charts;
    private final UsageChart traffic;
    private final Node node;
    private List<UsageSample> diskSamples = List.of();

    UsagePage(Messages messages) {

        var cpu =
                new UsageChart(
                        "cpu", Phrase.of("figures.cpu.chart"), List.of(Figure.CPU), messages);
        var memory =
                new UsageChart("memory", Figure.MEMORY.title(), List.of(Figure.MEMORY), messages);
        var network =
                new UsageChart(
                        "network",
                        Phrase.of("views.column.network"),
                        List.of(Figure.RECEIVED, Figure.SENT),
                        messages);
        var disk = new UsageChart("disk", Figure.DISK.title(), List.of(Figure.DISK), messages);
        traffic =
                new UsageChart(
                        "traffic",
                        Phrase.of("figures.traffic"),
                        List.of(Figure.READ, Figure.WRITTEN),
                        messages);
        charts = List.of(cpu, memory, network, disk);
        node =
                DetailPage.of(
                        cpu.node(),
                        memory.node(),
                        network.node(),
                        traffic.node(),
                        disk.node(),
                        DetailPage.remark(messages.text("figures.since")));
    }

    Node node() {
        return node;
    }

    /// Draws all charts.
    ///
    /// @param samples oldest first
    /// @param now the time at the right edge
    void show(List<UsageSample> samples, boolean running, Instant now) {
        var span = UsageCurves.span(samples, now);
        charts.forEach(chart -> chart.show(samples, span, now, running));
        traffic.show(diskSamples, span, now, running);
    }

    /// Stores the disk I/O samples, which are drawn with the next update of the charts.
    void showDiskTraffic(List<UsageSample> samples) {
        diskSamples = samples;
    }
}
