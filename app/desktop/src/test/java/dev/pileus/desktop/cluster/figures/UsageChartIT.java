package dev.pileus.desktop.cluster.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.inspector.DetailPage;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.cluster.figures.UsageSample;
import dev.pileus.model.history.usage.UsageHistory;
import dev.pileus.model.history.usage.UsageMark;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
class UsageChartIT {
    private final Lifetime lifetime = new Lifetime();

    @AfterEach
    void close() {
        Desktop.act(lifetime::close);
    }

    @Test
    void fillsThePageNamesAPauseAndShowsTheValueUnderThePointer(@TempDir Path settings) {
        var now = Desktop.CLOCK.instant();
        var samples =
                IntStream.of(290, 280, 180, 150, 120, 60, 0)
                        .mapToObj(age ->
                                new UsageSample(
                                        now.minusSeconds(age), Map.of(Figure.CPU, age / 500.0)))
                        .toList();
        try (var console = SampleConsole.usual(settings)) {
            Desktop.act(() -> {
                var charts =
                        new UsageCharts(
                                new Entity.Instance("default", "web"),
                                false,
                                console.shell().messages().get());
                charts.showRecent(
                        UsageHistory.recent(samples, now),
                        List.of(),
                        SampleCluster.image(),
                        List.of());
                ((Pane) console.scene().lookup("#view")).getChildren().setAll(charts.node());
            });
            Desktop.settle();
            console.robot().moveTo(console.middleOf("#usage-cpu .usage-ground"));
            console.photograph("usage-pointer");

            assertThat(console.saidIn("#usage-cpu"))
                    .contains("0%", "Not measured", "15:39:40\n30%");
            assertThat(console.find("#usage-cpu .usage-plot", Pane.class).getHeight())
                    .isGreaterThan(200);
            console.robot().moveTo(console.middleOf("#usage-cpu .usage-pause"));
            assertThat(console.says("30%")).isFalse();
        }
    }

    @Test
    void anOfflineMemberIsNamedAsTheCauseOfEmptyCharts() {
        Desktop.act(() -> {
            var charts = inspectorCharts(new Entity.Member("node6"), Map.of());

            assertThat(charts.lookupAll("#usage-memory .quiet-text"))
                    .map(label -> ((Label) label).getText())
                    .containsExactly("The member does not answer.");
        });
    }

    @Test
    void keepsAReadableHeightWhereNotAllChartsFit() {
        var values = Map.of(Figure.CPU, 0.4, Figure.MEMORY, 3e9);
        var charts = FxThread.ask(() -> inspectorCharts(new Entity.Member("node1"), values));
        Desktop.photograph(charts.getScene(), "usage-narrow");

        var ground = FxThread.ask(() -> charts.lookup("#usage-cpu .usage-ground"));
        assertThat(ground.getLayoutBounds().getHeight()).isGreaterThan(120);
    }

    /// Lays out the charts of ten equal samples, with the width of the inspector.
    private Parent inspectorCharts(Entity subject, Map<Figure, Double> values) {
        var now = Desktop.CLOCK.instant();
        var samples =
                IntStream.range(0, 10)
                        .mapToObj(i -> new UsageSample(now.minusSeconds(270 - 30L * i), values))
                        .toList();
        var charts = new UsageCharts(subject, false, new Messages(Language.ENGLISH, Desktop.CLOCK));
        var page = DetailPage.of(charts.node());
        page.setFitToHeight(true);
        new Look(Theme.LIGHT, Language.ENGLISH).dress(new Scene(page, 360, 600), lifetime);
        charts.showRecent(
                UsageHistory.recent(samples, now), List.of(), SampleCluster.image(), List.of());
        page.applyCss();
        page.layout();
        return page;
    }

    @Test
    void noLineOfAnEventCrossesALabel() {
        var now = Desktop.CLOCK.instant();
        var hour = new UsageHistory(List.of(), Duration.ofHours(1), Duration.ofMinutes(1), now);
        var marks =
                IntStream.range(1, 59)
                        .mapToObj(i ->
                                new UsageMark(
                                        now.minusSeconds(60L * i),
                                        Phrase.verbatim("moved to node3"),
                                        i == 30))
                        .toList();
        var messages = new Messages(Language.ENGLISH, Desktop.CLOCK);

        Desktop.act(() -> {
            var chart = new UsageChart("cpu", "figures.cpu", messages, Figure.CPU);
            var root = chart.node();
            var scene = new Scene(root, 700, 130);
            new Look(Theme.LIGHT, Language.ENGLISH).dress(scene, lifetime);
            root.getStylesheets().add(Widgets.styleSheet("/css/usage.css"));
            chart.show(hour, Map.of(), marks, List.of(), "figures.measuring");
            root.applyCss();
            root.layout();
            root.applyCss();
            root.layout();

            var labels = root.lookupAll(".usage-event");
            var lines = root.lookupAll(".usage-mark");
            assertThat(labels).hasSizeGreaterThan(1);
            assertThat(lines).hasSize(marks.size());
            for (var label : labels) {
                var text = label.getBoundsInParent();
                assertThat(text.getHeight()).isPositive();
                assertThat(lines).noneMatch(line -> line.getBoundsInParent().intersects(text));
            }
            var whyEmpty = root.lookup(".quiet-text").getBoundsInParent();
            assertThat(lines).noneMatch(line -> line.getBoundsInParent().intersects(whyEmpty));
        });
    }
}
