package dev.pileus.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.cluster.state.RunProgress.Stage;
import dev.pileus.model.connections.WorkEvents.WorkEvent;
import dev.pileus.model.forecast.MarkedImages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordedWorkTest {
    private static final WorkEvent FAILURE =
            WorkEvent.of("plan-failed", Tone.DANGER, Phrase.of("ownwork.event.failed", "Start web"))
                    .withError(Phrase.verbatim("cannot parse hunter2"));
    private final RecordingBench bench;

    RecordedWorkTest(@TempDir Path folder) {
        bench = new RecordingBench(folder);
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @ParameterizedTest
    @CsvSource({"REBOOT, NEUTRAL", "RESTORE, DANGER"})
    void recordsTheOutageOfAnEvacuatedMemberOnce(Stage stage, Tone tone) throws HistoryFault {
        bench.secondStatus = "Evacuated";
        bench.run = Optional.of(MarkedImages.turn(stage, "node2", false, bench.now));
        bench.open();
        var silent = Reachability.silent(Reachability.Probe.REQUEST, Optional.of(bench.now));
        for (var seen :
                List.of(
                        silent,
                        Reachability.UNPROBED,
                        silent,
                        Reachability.answers(Reachability.Probe.REQUEST))) {
            bench.second = member -> member.with(seen);
            bench.show();
        }

        assertThat(bench.lines()).containsExactly("node2 stopped answering", "node2 answers again");
        assertThat(bench.entries().getFirst().tone()).isEqualTo(tone);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recordsAStepOnceWhicheverComputerRunsIt(boolean here) throws HistoryFault {
        bench.open();
        bench.run = Optional.of(MarkedImages.turn(Stage.REBOOT, "node2", false, bench.now));
        if (here) {
            record(bench.run.flatMap(WorkEntries::event).orElseThrow(), bench.image());
        }
        bench.event(
                "profile-updated", "/1.0/profiles/" + RunProgress.PROFILE, RecordingBench.LAPTOP);
        bench.show();

        assertThat(bench.lines()).containsExactly("Rolling maintenance: node2 rebooting, 1 of 3");
        assertThat(new EntrySearch("再起動").matches(bench.entries().getFirst())).isTrue();
    }

    @Test
    void recordsAFailureWithoutItsSecretsWhileNoRecorderRuns() throws HistoryFault {
        bench.instance("web", "node1", 102, Map.of("environment.KEY", "hunter2"));
        bench.open();
        bench.close();
        record(FAILURE, bench.image());
        record(FAILURE, ClusterImage.nothing());

        assertThat(bench.lines())
                .containsExactly("Failed: Start web: cannot parse …", "Failed: Start web");
    }

    @Test
    void recordsNothingWhileRecordingIsOff() throws HistoryFault {
        bench.open().turn(false);
        record(FAILURE, bench.image());

        assertThat(bench.lines()).isEmpty();
    }

    private void record(WorkEvent event, ClusterImage image) {
        new WorkRecorder(bench.store.file(), image).record(event, bench.now);
    }
}
