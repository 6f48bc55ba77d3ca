package dev.pileus.model.backup.pause;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.client.ServerApi;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.backup.pause.InterruptionTarget.Action;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.InstanceCommand;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shows that each server pauses, stops and runs commands as `InterruptionTest` assumes. Connects
/// over HTTPS, so that the watchdog needs the client's key.
class InterruptionIT {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final InstanceKey WEB = new InstanceKey("default", "web");

    @TempDir Path home;

    @Test
    @RealIncus
    void onIncus() throws IOException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            exercise(cluster);
        }
    }

    @Test
    @RealLxd
    void onLxd() throws IOException {
        try (var cluster = LxdCluster.start(ClusterOptions.size(1))) {
            exercise(cluster);
        }
    }

    @Test
    @RealPileus
    void onOurEngine() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            exercise(cluster);
        }
    }

    private void exercise(RealCluster cluster) throws IOException {
        cluster.launch("web", "m1");
        try (var connection = connect(cluster);
                var run = new Interruptions(connection, connection.api(), InstantSource.system())) {
            var api = connection.api();
            reportsHowCommandsEnd(api);
            holdsAndGivesBack(run, api, Action.PAUSE, "Frozen");
            holdsAndGivesBack(run, api, Action.STOP, "Stopped");
            resumesAtTheDeadline(run, api);
            theWatchdogResumesForASuspendedRun(connection);
            var failing = new InterruptionTarget(WEB, Action.PAUSE, "false", "echo c >>/log", LONG);
            assertThatThrownBy(() -> run.begin(List.of(failing), LONG, () -> false))
                    .isInstanceOf(FailedException.class);
            assertThat(execute(api, "cat /log").output()).isEqualTo("a\nb\na\nb\nc");
            assertThat(web(api).config()).doesNotContainKey(PauseMark.KEY);
            assertThat(run.remarks()).isEmpty();
        }
    }

    private static void reportsHowCommandsEnd(ServerApi api) {
        assertThat(execute(api, "cat").failure()).isEmpty();
        assertThat(execute(api, "no-such-program").status()).hasValue(127);
        assertThat(execute(api, "echo broken >&2; exit 3").failure().map(InterruptionIT::said))
                .hasValue("The command exited with status 3. Its last output: broken");
        assertThat(
                        execute(api, "i=0; while [ $i -lt 9000 ]; do i=$((i+1)); echo $i; done")
                                .output())
                .endsWith("8999\n9000")
                .hasSizeLessThan(1001);
        var slow =
                new InstanceCommand("exec sleep 1000", Duration.ofMillis(1))
                        .run(api, WEB, () -> false);
        assertThat(slow.status()).isEmpty();
        assertThat(said(slow.failure().orElseThrow())).contains("did not end within");
        await().atMost(LONG).until(() -> !execute(api, "ps").output().contains("sleep 1000"));
    }

    private static void holdsAndGivesBack(
            Interruptions run, ServerApi api, Action action, String status) {
        var target = new InterruptionTarget(WEB, action, "echo a >>/log", "echo b >>/log", LONG);
        try (var pause = run.begin(List.of(target), LONG, () -> false)) {
            var held = web(api);
            assertThat(held.status()).isEqualTo(status);
            assertThat(PauseMark.of(held).orElseThrow().holds(held)).isTrue();
            assertThat(run.recover()).as("a live run's pause is left alone").isFalse();
            var result = pause.end();
            assertThat(result.intact()).isTrue();
            assertThat(result.length()).isPositive();
        }
        assertThat(web(api).isRunning()).isTrue();
    }

    private static void resumesAtTheDeadline(Interruptions run, ServerApi api) {
        var target = new InterruptionTarget(WEB, Action.PAUSE, "", "", LONG);
        try (var pause = run.begin(List.of(target), Duration.ofMillis(1), () -> false)) {
            await().atMost(LONG).until(() -> pause.isOver() && web(api).isRunning());
            assertThat(pause.end().intact()).isFalse();
        }
    }

    private static void theWatchdogResumesForASuspendedRun(ClusterConnection connection) {
        var api = connection.api();
        var watchdog = Watchdog.start(Watchdog.command(), connection.handover());
        try {
            var mark = PauseMark.own(web(api), false, Instant.now(), LONG);
            var freeze = new InstanceStateChange("freeze", -1, false, false);
            StepContext.detached(api)
                    .finish(api.instances().change("default", "web", freeze), LONG);
            var left = new Obligation(WEB, Obligation.Stage.ANSWERED, mark);
            watchdog.tell(new Watchdog.Message(WEB, left, Duration.ZERO));
            await().atMost(LONG).until(() -> web(api).isRunning());
            watchdog.tell(new Watchdog.Message(WEB, null, null));
        } finally {
            watchdog.dismiss();
        }
        await().atMost(LONG).until(() -> !watchdog.isAlive());
    }

    private static InstanceCommand.Result execute(ServerApi api, String line) {
        return new InstanceCommand(line, LONG).run(api, WEB, () -> false);
    }

    private static Instance web(ServerApi api) {
        return api.instances().get(WEB.project(), WEB.name()).value();
    }

    private static String said(Phrase phrase) {
        return phrase.in(new Messages(Language.ENGLISH, Clock.systemUTC()));
    }

    private ClusterConnection connect(RealCluster cluster) throws IOException {
        var maker = new ClientCertificates(InstantSource.system(), new SecureRandom());
        var connector =
                new Connector(
                        ConnectionBook.in(home),
                        () -> new FoundRemotes(List.of(), List.of()),
                        new OwnIdentity(home, maker, "test"),
                        InstantSource.system());
        var token = cluster.issueTrustToken("pause");
        var opening = connector.openWithToken(Connector.connection(token).orElseThrow(), token);
        assertThat(opening).isInstanceOf(Opening.Opened.class);
        return ((Opening.Opened) opening).cluster();
    }
}
