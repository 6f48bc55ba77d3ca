package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.history.HistoryFolder;
import dev.pileus.model.history.timeline.MapState;
import dev.pileus.model.history.timeline.PastMoment;
import dev.pileus.model.history.timeline.Timeline;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Slides back through what the window has recorded of a real cluster.
@RealPileus
@ExtendWith(Desktop.class)
class TimelineIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir private Path settings;

    @Test
    @RealContainers
    void showsTheMapBeforeAnEvacuationAfterTheConsoleWasClosed(PileusCluster cluster)
            throws Exception {
        cluster.tidy();
        cluster.launch("c1", "m3");
        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"));
            awaitRecorded(window);
            cluster.client("cluster", "evacuate", "m3", "--force");
            window.awaitCondition("m3", MemberStatus.EVACUATED);
            window.awaitImage("c1 has moved", TIMEOUT, TimelineIT::runsElsewhere);
            awaitRecorded(window);
        }
        cluster.launch("c2", "m2");

        try (var window = new LiveConsole(settings)) {
            window.connect(cluster.socket("m1"));
            awaitRecorded(window);
            var gaps = timeline(window).overview(Duration.ofDays(1)).orElseThrow().gaps();
            var messages = FxThread.ask(() -> window.console().shell().messages().get());
            assertThat(gaps)
                    .extracting(gap -> messages.text(gap.words()))
                    .anyMatch(words -> words.contains("c2 created"));

            Desktop.act(() -> window.console().shell().views().show(View.Place.MAP));
            window.click("#map-slider");
            window.awaitClickable("#timeline-slider");
            var first = timeline(window).next(Instant.EPOCH).orElseThrow();
            Desktop.act(window.node("#timeline-slider")::requestFocus);
            var title = messages.moments().secondOf(first);
            // the evacuation may begin within the second that the title shows
            await("the first moment")
                    .atMost(TIMEOUT)
                    .until(() -> {
                        window.robot().type(KeyCode.LEFT);
                        return text(window, "#timeline-title").contains(title)
                                && text(window, "#timeline-since").contains("c1 moved")
                                && !window.shows(".tray-card");
                    });
            assertThat(text(window, "#timeline-since")).contains("m3 evacuated", "c2 created");

            window.click("#timeline-compare");
            window.awaitSaid("c1 moved from m3 to ");
            Desktop.photograph(window.scene(), "timeline-real");

            window.robot().type(KeyCode.ESCAPE);
            await("the present").atMost(TIMEOUT).until(() -> window.shows(".tray-card"));
        } finally {
            cluster.tidy();
        }
    }

    private static boolean runsElsewhere(ClusterImage image) {
        return image.instance(new InstanceKey("default", "c1"))
                .filter(one -> one.isRunning() && !one.location().equals("m3"))
                .isPresent();
    }

    /// Waits until the history file holds what the window shows.
    private void awaitRecorded(LiveConsole window) {
        await("the recording")
                .atMost(TIMEOUT)
                .until(() ->
                        window.image().isRead()
                                && timeline(window).at(InstantSource.system().instant())
                                        instanceof PastMoment.Recorded(_, var state)
                                && MapState.of(window.image()).filter(state::equals).isPresent());
    }

    private Timeline timeline(LiveConsole window) {
        return new Timeline(new HistoryFolder(settings).of(window.image()), InstantSource.system());
    }

    private static String text(LiveConsole window, String selector) {
        return FxThread.ask(((Labeled) window.node(selector))::getText);
    }
}
