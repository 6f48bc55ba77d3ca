package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.hosts.ClusterKey;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.RunState.Status;
import dev.pileus.model.rolling.state.RunStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollingRunnerTest {
    private final FakeCluster cluster = new FakeCluster(3);

    @TempDir Path directory;

    private RunStore store(String computer) {
        return new RunStore(directory.resolve(computer), new ClusterKey("abc", Optional.empty()));
    }

    private RollingRunner runner(String computer) {
        return new RollingRunner(
                store(computer), cluster, cluster, cluster, () -> "me@" + computer);
    }

    private RollingPlan plan(RollingRunner runner) {
        var minute = Duration.ofMinutes(1);
        var request = FakeConsole.request(Job.REBOOT, cluster.names);
        return runner.plan(
                request.with(request.commands().withBackup(""))
                        .with(
                                new RollingRequest.Limits(
                                        minute,
                                        minute,
                                        minute,
                                        Duration.ZERO,
                                        Duration.ofMillis(5))));
    }

    /// The cluster's clock stands still, so the evacuation never ends.
    private void startEvacuating(RollingRunner runner) {
        runner.start(plan(runner), false);
        await().atMost(Duration.ofMinutes(1)).until(() -> cluster.actions.contains("EVACUATE m2"));
    }

    @Test
    void letsOneConsoleOnAComputerDriveTheRun() {
        try (var second = runner("here")) {
            try (var first = runner("here")) {
                startEvacuating(first);

                assertThat(second.load().orElseThrow().status()).isEqualTo(Status.ELSEWHERE);
                assertThatThrownBy(second::resume).hasMessageContaining("Another console");
                assertThatThrownBy(second::stop).hasMessageContaining("Another console");
            }
            assertThat(second.load().orElseThrow().status()).isEqualTo(Status.INTERRUPTED);
            assertThatThrownBy(() -> second.start(plan(second), false))
                    .hasMessageContaining("has not ended");

            second.attach();

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> second.state().flatMap(RunState::waiting).isPresent());
            assertThat(cluster.actions).containsExactly("EVACUATE m2");
        }
    }

    @Test
    void keepsAnotherComputerOutUntilTheRunIsStopped() {
        try (var first = runner("here");
                var second = runner("there")) {
            var plan = plan(second);
            startEvacuating(first);

            assertThatThrownBy(() -> second.start(plan, false)).hasMessageContaining("me@here");
            assertThat(second.load()).isEmpty();

            first.stop();

            var run = first.load().orElseThrow();
            assertThat(run.status()).isEqualTo(Status.STOPPED);
            assertThat(FakeConsole.texts(run.leftBehind()))
                    .contains("The evacuation of m2 is not complete");
            assertThat(second.marker()).isEmpty();
        }
    }

    @Test
    void startsNothingAgainstAMark() {
        try (var runner = runner("here")) {
            cluster.mark = new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, false);

            assertThatThrownBy(() -> runner.start(plan(runner), false)).hasMessage("marked");
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void takesNoStepThatItCannotSave() throws IOException {
        try (var runner = runner("here")) {
            runner.start(runner.plan(plan(runner).request().asking(true)), false);
            var hold =
                    await().atMost(Duration.ofMinutes(1))
                            .until(
                                    () -> runner.state().flatMap(RunState::hold),
                                    Optional::isPresent)
                            .orElseThrow();
            Files.delete(store("here").file());
            Files.createDirectories(store("here").file().resolve("in the way"));

            assertThatThrownBy(() -> runner.choose(hold, Choice.APPROVE))
                    .hasMessageContaining("cannot be written");
            assertThat(runner.state().orElseThrow().status()).isEqualTo(Status.PAUSED);
            assertThat(cluster.actions).isEmpty();
        }
    }

    @Test
    void setsAFileAsideThatIsCutOffOrEdited() throws IOException {
        try (var runner = runner("here")) {
            startEvacuating(runner);
        }
        var file = store("here").file();
        var whole = Files.readString(file);
        var damaged =
                List.of(
                        "",
                        "null",
                        whole.substring(0, whole.length() / 2),
                        whole.replace("\"RUNNING\"", "\"x\""),
                        whole.replace("\"attempt\"", "\"x\""),
                        whole.replace("\"SETTLE\"", "\"CHECK\""));
        for (var text : damaged) {
            Files.writeString(file, text);

            assertThatThrownBy(store("here")::load).hasMessageContaining("is damaged");
            assertThat(Path.of(file + ".damaged-" + (damaged.indexOf(text) + 1))).hasContent(text);
        }
    }

    @Test
    void leavesTheFileOfANewerVersionAlone() throws IOException {
        Files.createDirectories(directory.resolve("here"));
        var file = Files.writeString(store("here").file(), "{\"version\": 3}");
        try (var runner = runner("here")) {
            assertThatThrownBy(() -> runner.start(plan(runner), false))
                    .hasMessageContaining("newer Pileus");
        }
        assertThat(file).hasContent("{\"version\": 3}");
        assertThat(cluster.marker).isEmpty();
    }
}
