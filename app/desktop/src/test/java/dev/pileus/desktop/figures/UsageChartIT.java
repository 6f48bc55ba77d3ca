package dev.pileus.desktop.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.figures.Figure;
import dev.pileus.model.internal.usage.UsageHistory;
import dev.pileus.model.internal.usage.UsageMark;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javafx.scene.Scene;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Desktop.class)
class UsageChartIT {
    private final Lifetime lifetime = new Lifetime();

    @AfterEach
    void close() {
        Desktop.act(lifetime::close);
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
            var chart = new UsageChart("cpu", "figures.cpu.chart", messages, Figure.CPU);
            var root = chart.node();
            var scene = new Scene(root, 700, 130);
            new Look(Theme.LIGHT, Language.ENGLISH).dress(scene, lifetime);
            root.getStylesheets().add(Widgets.styleSheet("/css/usage.css"));
            chart.show(hour, Map.of(), marks, "figures.measuring");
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
        });
    }
}
