package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.model.change.power.PauseMark;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Kills `pileus backup run` at each step. A proxy holds the step's request, so that the run cannot
/// get past it. Afterwards the instance runs, and the next run leaves nothing temporary.
@RealIncus
class BackupKillIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String SNAPSHOT = "^POST /1.0/instances/web/snapshots";

    private static IncusCluster cluster;

    @TempDir Path home;
    private BackupFixture backups;
    private GateProxy proxy;
    private final List<ProcessHandle> processes = new ArrayList<>();

    /// A held run.
    private record Run(Process process, ProcessHandle watchdog, GateProxy.Gate gate) {}

    @BeforeAll
    static void startCluster() {
        cluster = IncusCluster.start(ClusterOptions.size(1));
        cluster.launch("web", "m1");
        cluster.client("storage", "volume", "create", "default", "data");
        cluster.client("storage", "volume", "attach", "default", "data", "web", "data", "/data");
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void startProxy() throws IOException {
        backups = new BackupFixture(cluster, home);
        proxy = new GateProxy(home.resolve("socket"), cluster.socket("m1"));
    }

    @AfterEach
    void stopProcesses() throws IOException {
        processes.forEach(ProcessHandle::destroyForcibly);
        proxy.close();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "at the before-command, pause, RUNNING, touch /locked",
        "at the snapshot of the root, pause, FROZEN, " + SNAPSHOT,
        "at the resumption, pause, FROZEN, \"unfreeze\"",
        "at the after-command, pause, RUNNING, rm -f /locked",
        "at the export, pause, RUNNING, ^POST /1.0/instances/web/backups",
        "at the clean-up, pause, RUNNING, ^DELETE /1.0/instances/web/snapshots",
        "while it is stopped, stop, STOPPED, " + SNAPSHOT
    })
    void aKilledRunLeavesTheInstanceRunning(String step, String mode, String status, String request)
            throws Exception {
        var run = heldAt(request, mode);
        assertThat(status()).as(step).isEqualTo(status);
        kill(run);
        assertGivenBack(run);
    }

    @Test
    void aKillBetweenTheSnapshotsLeavesNone() throws Exception {
        var run = heldAt("^POST \\S+/custom/data/snapshots", "pause");
        awaitThat(
                "the snapshot of the root",
                () -> backups.client("list -f csv -c sS").equals("FROZEN,1") && !hasOperations());
        kill(run);
        assertGivenBack(run);
    }

    @Test
    void aPauseThatArrivesAfterTheKillIsUndone() throws Exception {
        var run = heldAt("\"freeze\"", "pause");
        var firstLook = proxy.hold("^GET /1.0/instances/web\\?");
        kill(run);
        awaitThat("the watchdog's first request", firstLook::isReached);
        backups.client("pause web");
        firstLook.pass();
        assertGivenBack(run);
    }

    @Test
    void ctrlCResumesAtOnceAndSparesTheWatchdog() throws Exception {
        var run = heldAt(SNAPSHOT, "pause");
        for (var signal : List.of("INT", "HUP", "TERM")) {
            Command.of("sh", "-c", "kill -" + signal + " " + run.watchdog().pid()).output();
        }
        var resumption = proxy.hold("\"unfreeze\"");
        // Sends SIGTERM, which has the same handler: a test in the background may ignore SIGINT.
        run.process().destroy();
        awaitThat("the resumption", resumption::isReached);
        kill(run);
        resumption.drop();
        assertGivenBack(run);
    }

    @Test
    void checkReportsWhatADeadComputerLeftAndTheNextRunResumesIt() throws Exception {
        var run = heldAt(SNAPSHOT, "pause");
        run.watchdog().destroyForcibly();
        awaitThat("the watchdog's end", () -> hasEnded(run.watchdog()));
        kill(run);
        awaitQuiet();
        assertThat(status()).isEqualTo("FROZEN");
        var check = backups.pileus("check", "--connect=unix:" + cluster.socket("m1"));
        assertThat(check.out()).contains("LEFT_PAUSED", "has left web paused");
        assertThat(check.status()).isEqualTo(2);
        assertThat(nextRun()).contains("web has been resumed");
        // Fails unless the before-command has run, and the after-command has not.
        cluster.client("exec", "web", "--", "sh", "-c", "rm /locked");
    }

    private Run heldAt(String request, String mode) throws IOException {
        var gate = proxy.hold(request);
        var process =
                SeparateCommand.start(
                        home,
                        home.resolve("log"),
                        List.of(
                                "backup",
                                "run",
                                "--connect=unix:" + home.resolve("socket"),
                                "--to=" + backups.folder(),
                                "--consistency=" + mode,
                                "--max-pause=900",
                                "--before=touch /locked",
                                "--after=rm -f /locked"));
        processes.add(process.toHandle());
        awaitThat(request, () -> gate.isReached() || !process.isAlive());
        var children = process.children().toList();
        processes.addAll(children);
        assertThat(children).as(log()).hasSize(1);
        return new Run(process, children.getFirst(), gate);
    }

    private static void kill(Run run) throws InterruptedException {
        run.process().destroyForcibly().waitFor();
        run.gate().drop();
    }

    private void assertGivenBack(Run run) throws IOException {
        awaitThat("the watchdog's end", () -> hasEnded(run.watchdog()));
        assertThat(status()).isEqualTo("RUNNING");
        assertThat(backups.client("exec web -- ls /")).doesNotContain("locked");
        assertThat(backups.client("config show web")).doesNotContain(PauseMark.KEY);
        awaitQuiet();
        nextRun();
    }

    /// Requires that a backup succeeds and leaves nothing behind, and returns its output.
    private String nextRun() {
        var result = backups.run();
        assertThat(result.status()).as(result.toString()).isZero();
        assertThat(backups.client("list -f csv -c nsS")).isEqualTo("web,RUNNING,0");
        assertThat(backups.client("config show web")).doesNotContain(PauseMark.KEY);
        assertThat(backups.client("storage volume list default -f csv")).doesNotContain("pileus-");
        assertThat(backups.client("query /1.0/instances/web/backups")).doesNotContain("pileus-");
        return result.out();
    }

    /// Waits until the server has finished what the dead run had asked of it.
    private void awaitQuiet() throws IOException {
        awaitThat("an idle server", () -> proxy.isIdle() && !hasOperations());
    }

    private boolean hasOperations() {
        return backups.client("operation list -f csv").contains("RUNNING");
    }

    /// Counts an orphan that has not been reaped, and has no program any more, as ended.
    private static boolean hasEnded(ProcessHandle process) {
        return !process.isAlive() || process.info().command().isEmpty();
    }

    private String status() {
        return backups.client("list web -f csv -c s");
    }

    private void awaitThat(String what, Callable<Boolean> condition) throws IOException {
        try {
            await().atMost(LIMIT).until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "Waited in vain for " + what + ". The run printed:\n" + log(), e);
        }
    }

    private String log() throws IOException {
        return Files.readString(home.resolve("log"));
    }
}
