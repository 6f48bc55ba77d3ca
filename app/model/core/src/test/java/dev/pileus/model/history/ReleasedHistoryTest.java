package dev.pileus.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StatusCode;
import dev.pileus.model.history.timeline.MapState;
import dev.pileus.model.history.timeline.PastMoment;
import dev.pileus.model.history.timeline.Timeline;
import dev.pileus.model.history.timeline.TimelineTrack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opens the history file that a release recorded with [#main].
class ReleasedHistoryTest {
    private static final Path FOLDER = Path.of("src/test/resources/released/fde26e25/history");

    private RecordingBench bench;
    private List<String> recorded;

    /// Records a history below the given folder, with the sentences that its entries read as.
    static void main(String[] arguments) throws IOException, HistoryFault {
        var folder = Files.createDirectories(Path.of(arguments[0], "history"));
        var bench = new RecordingBench(Files.createTempDirectory("history"));
        try (bench) {
            bench.instance("web", "node1", StatusCode.RUNNING, Map.of());
            bench.open(new TimelineTrack());
            bench.run(Duration.ofMinutes(1));
            bench.event("instance-updated", "/1.0/instances/web", RecordingBench.LAPTOP);
            bench.event("profile-updated", "/1.0/profiles/default", RecordingBench.DEPLOY);
            bench.fail("Starting instance", "web", "No space left on device");
            change(bench);
            bench.run(Duration.ofMinutes(1));
            bench.secondStatus = "Offline";
            bench.run(Duration.ofMinutes(1));
            bench.secondStatus = "Online";
            bench.run(Duration.ofMinutes(1));
        }
        Files.copy(bench.store.path(), folder.resolve("cluster.db"));
        Files.write(folder.resolve("entries.txt"), bench.lines());
    }

    private static void change(RecordingBench bench) {
        bench.profile.put("limits.memory", "2GiB");
        bench.settings.put("cluster.offline_threshold", "30");
        bench.settings.put("openfga.api.token", "hunter2");
        bench.instance("web", "node2", StatusCode.RUNNING, Map.of("limits.cpu", "4"));
    }

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        bench = new RecordingBench(folder);
        Files.copy(FOLDER.resolve("cluster.db"), bench.store.path());
        recorded = Files.readAllLines(FOLDER.resolve("entries.txt"));
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void readsEveryEntry() throws HistoryFault {
        assertThat(bench.lines()).isNotEmpty().isEqualTo(recorded);
    }

    @Test
    void showsTheMapOfPastMoments() throws HistoryFault {
        var timeline = new Timeline(bench.store, () -> bench.now.plusSeconds(3600));

        bench.instance("web", "node1", StatusCode.RUNNING, Map.of());
        assertShows(timeline.at(bench.now.plusSeconds(30)));
        change(bench);
        bench.secondStatus = "Offline";
        assertShows(timeline.at(bench.now.plusSeconds(150)));
    }

    private void assertShows(PastMoment moment) {
        assertThat(moment)
                .isEqualTo(
                        new PastMoment.Recorded(
                                moment.at(), MapState.of(bench.image()).orElseThrow()));
    }

    @Test
    void continuesWithoutInventingAChange() throws HistoryFault {
        change(bench);
        bench.now = bench.now.plus(Duration.ofMinutes(14));

        bench.open(new TimelineTrack());

        var expected = new ArrayList<>(recorded);
        expected.add("The console was closed for 10 min: no net difference found");
        assertThat(bench.lines()).isEqualTo(expected);
    }
}
