package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.hosts.ClusterKey;
import dev.pileus.model.hosts.RunAccess;
import dev.pileus.model.rolling.plan.RunSurvey;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Resumes the runs that a release saved with [ReleasedRuns].
class ReleasedRunsTest {
    private static final Path FOLDER = Path.of("src/test/resources/released/fde26e25/runs");

    @ParameterizedTest
    @CsvSource({
        "REBOOT, EVACUATE m3; REBOOT m3; RESTORE m3; EVACUATE m1; REBOOT m1; RESTORE m1",
        "UPDATE_AND_REBOOT, EVACUATE m3; REBOOT m3; RESTORE m3; EVACUATE m1; REBOOT m1; RESTORE m1",
        "COMMAND, EVACUATE m3; COMMAND m3; RESTORE m3; EVACUATE m1; COMMAND m1; RESTORE m1",
        "COMMAND_IN_PLACE, COMMAND m3; COMMAND m1"
    })
    void takesExactlyTheRemainingSteps(Job job, String remaining) throws IOException {
        var cluster = new FakeCluster(3);
        var console = ReleasedRuns.pausedMidway(cluster, job);
        console.open(Files.readString(FOLDER.resolve(ReleasedRuns.fileName(job))));
        cluster.marker =
                Optional.of(new RunMarker(console.run().id(), "me@here", Optional.empty()));
        cluster.actions.clear();

        console.idle();
        assertThat(cluster.actions).isEmpty();
        assertThat(console.reason()).contains("m3").doesNotContain("rollingrun.", "{");
        console.answer(Choice.APPROVE);
        console.answer(Choice.APPROVE);
        var run = console.finish();

        assertThat(String.join("; ", cluster.actions)).isEqualTo(remaining);
        assertThat(run.status()).isEqualTo(RunState.Status.FINISHED);
        assertThat(run.leftBehind()).isEmpty();
        assertThat(cluster.marker).isEmpty();
    }

    @Test
    void offersTheHostAccessOfAReleasedAndOfANewRun(@TempDir Path folder) throws IOException {
        var run = ReleasedRuns.pausedMidway(new FakeCluster(3), Job.UPDATE_AND_REBOOT).run();
        var request = run.request();
        var expected = new RunAccess(request.access(), request.commands().stateDirectory());
        var store = new RunStore(folder, new ClusterKey("abc", Optional.empty()));
        store.save(run);

        assertThat(RunAccess.read(FOLDER.resolve(ReleasedRuns.fileName(Job.UPDATE_AND_REBOOT))))
                .contains(expected);
        assertThat(RunAccess.read(store.file())).contains(expected);
    }

    @Test
    void keepsAnAcceptedErrorOfAnAddedCheck() throws IOException {
        var cluster = withOneGateway();
        var console = open(cluster, "gateway-accepted.json");

        assertThat(cluster.errors).containsOnlyKeys("error OVN_GATEWAYS ");
        assertThat(console.run().baseline().accepted()).containsAll(cluster.errors.keySet());
    }

    @Test
    void acceptsTheErrorOfAnAddedCheckForWhichARunHasPaused() throws IOException {
        var cluster = withOneGateway();
        var console = open(cluster, "gateway-asked.json");

        assertThat(console.paused().accepts()).isEqualTo(cluster.errors.keySet());
        console.answer(Choice.APPROVE);
        assertThat(console.run().baseline().accepted()).containsAll(cluster.errors.keySet());
    }

    /// Returns a cluster whose only OVN gateway is m4.
    private static FakeCluster withOneGateway() {
        var cluster = new FakeCluster(5);
        cluster.extras =
                scene -> scene.network("n", "ovn").member("m4", "roles", List.of("ovn-chassis"));
        return cluster;
    }

    /// Opens a run that 0.6.0 has saved after it had evacuated the gateway.
    private static FakeConsole open(FakeCluster cluster, String file) throws IOException {
        var console =
                new FakeConsole(cluster, FakeConsole.request(Job.REBOOT, List.of("m4", "m5")));
        console.answer(Choice.APPROVE);
        console.until(_ -> !cluster.done(MemberRun.Step.EVACUATE).isEmpty());
        cluster.errors.putAll(RunSurvey.of(cluster.survey().image()).errors());
        cluster.errors.keySet().removeIf(key -> !key.contains("OVN"));
        console.open(Files.readString(Path.of("src/test/resources/released/3ba9aa05/runs", file)));
        return console;
    }
}
