package dev.pileus.desktop.cluster.figures;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.cluster.figures.UsageSample;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.history.usage.UsageHistory;
import dev.pileus.model.history.usage.UsageMark;
import dev.pileus.model.text.Messages;
import java.util.Collections;
import java.util.List;
import javafx.scene.Node;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/// The charts of an instance or member on a common time axis, in as many columns as fit.
final class UsageCharts {
    /// The least width in pixels of a chart beside another.
    private static final double NARROWEST = 290;

    /// The number of samples without a value after which a chart says that the server does not
    /// report the metric.
    private static final int ENOUGH_TRIES = 3;

    private final Subject subject;
    private final UsageChart cpu;
    private final UsageChart space;
    private final List<UsageChart> charts;
    private final GridPane grid = new GridPane(28, 10);

    /// Creates the charts.
    ///
    /// @param brief whether to leave out the disks
    UsageCharts(Subject subject, boolean brief, Messages messages) {
        this.subject = subject;
        cpu = new UsageChart("cpu", "figures.cpu", messages, Figure.CPU);
        var memory = new UsageChart("memory", "figures.memory", messages, Figure.MEMORY);
        var network =
                new UsageChart(
                        "network", "views.column.network", messages, Figure.RECEIVED, Figure.SENT);
        var traffic =
                new UsageChart("traffic", "figures.traffic", messages, Figure.READ, Figure.WRITTEN);
        space = new UsageChart("disk", "figures.disk", messages, Figure.DISK);
        charts =
                brief
                        ? List.of(cpu, memory, network)
                        : List.of(cpu, memory, traffic, network, space);
        grid.getStylesheets().add(Widgets.styleSheet("/css/usage.css"));
        charts.forEach(chart -> grid.getChildren().add(chart.node()));
        charts.forEach(chart -> GridPane.setVgrow(chart.node(), Priority.ALWAYS));
        grid.widthProperty()
                .map(width -> Math.clamp((int) (width.doubleValue() / NARROWEST), 1, brief ? 3 : 2))
                .subscribe(this::arrange);
    }

    Node node() {
        return grid;
    }

    /// Draws the console's own readings.
    ///
    /// @param polled the samples from the metrics, which have what the others lack
    void showRecent(
            UsageHistory history,
            List<UsageSample> polled,
            ClusterImage image,
            List<UsageMark> marks) {
        boolean member = subject instanceof Entity.Member;
        var instances = member ? image.instancesOn(subject.name()) : image.instancesOf(subject);
        boolean running = instances.stream().anyMatch(Instance::isUp);
        boolean silent = member && States.silent(image).contains(subject.name());
        var capacity = UsageHistory.capacity(image, subject);
        cpu.showLoad(member);
        for (var chart : charts) {
            boolean ofMetrics = chart.plots(Figure.READ) || (member && chart.plots(Figure.SENT));
            var own = ofMetrics ? history.with(polled) : history;
            var whyEmpty =
                    own.samples().size() < ENOUGH_TRIES
                            ? "figures.measuring"
                            : "figures.unreported";
            if (silent) {
                whyEmpty = "figures.silent";
            } else if (!running && (ofMetrics || !member)) {
                whyEmpty = whyIdle(instances, member);
            }
            var drawn = member ? own : own.interrupted(marks);
            chart.show(drawn, capacity, marks, drawn.pauses(), whyEmpty);
        }
        Widgets.show(space.node(), !history.curves(List.of(Figure.DISK)).lines().isEmpty());
    }

    /// Returns the message key for instances of which none is known to run.
    static String whyIdle(List<Instance> instances, boolean ofMember) {
        if (!instances.stream().allMatch(instance -> instance.statusCode() == StatusCode.STOPPED)) {
            return "figures.uncertain";
        }
        return ofMember ? "figures.idle" : "figures.stopped";
    }

    /// Draws an answer of Prometheus.
    void show(UsageHistory history, ClusterImage image, List<UsageMark> marks) {
        var capacity = UsageHistory.capacity(image, subject);
        cpu.showLoad(false);
        charts.forEach(chart ->
                chart.show(history, capacity, marks, List.of(), "figures.prometheus.empty"));
        Widgets.show(space.node(), false);
    }

    private void arrange(int columns) {
        grid.getColumnConstraints().clear();
        Widgets.divided(grid, Collections.nCopies(columns, 100.0 / columns));
        for (int index = 0; index < charts.size(); index++) {
            GridPane.setConstraints(charts.get(index).node(), index % columns, index / columns);
        }
    }
}
