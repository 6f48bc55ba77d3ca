package dev.pileus.model.backup.pause;

import static dev.pileus.api.StatusCode.FROZEN;
import static dev.pileus.api.StatusCode.RUNNING;
import static dev.pileus.api.StatusCode.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.client.ServerClient;
import dev.pileus.model.backup.pause.InterruptionTarget.Action;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Uses a shell in place of the watchdog; `BackupKillIT` has the real one.
class InterruptionTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Instant NOW = Instant.parse("2026-11-20T15:00:00Z");

    private final PowerServer server = new PowerServer();
    private final ServerClient api = server.start();
    private final AtomicBoolean stopped = new AtomicBoolean();
    private String watchdog = "read -r line; echo " + Watchdog.READY + "; cat >/dev/null";
    private final Interruptions run =
            new Interruptions(
                    api,
                    InstantSource.fixed(NOW),
                    () -> Watchdog.start(List.of("sh", "-c", watchdog), "connection"));

    InterruptionTest() throws IOException, GeneralSecurityException {
        server.set("web", RUNNING);
        server.set("db", RUNNING);
    }

    @AfterEach
    void close() {
        run.close();
        api.close();
        server.close();
    }

    @Test
    void marksAllBeforeItPausesAnyAndResumesAllBeforeItUnmarks() {
        assertThat(begin(Action.PAUSE, "web", "db").end().intact()).isTrue();
        assertThat(server.changes())
                .extracting(change -> change.substring(0, change.indexOf(' ')))
                .containsExactly(
                        "mark",
                        "mark",
                        "freeze",
                        "freeze",
                        "unfreeze",
                        "unfreeze",
                        "unmark",
                        "unmark");
    }

    @Test
    void leavesWhatTheUserHasFrozenOrStoppedAndNeedsNoWatchdogForIt() {
        server.set("web", FROZEN);
        server.set("db", STOPPED);
        watchdog = "exit 1";
        assertThat(begin(Action.STOP, "web", "db").end())
                .isEqualTo(new Interruption.Result(true, Duration.ZERO));
        assertThat(begin(Action.STOP).end().intact()).isTrue();
        assertThat(server.changes()).isEmpty();
    }

    @Test
    void grantsEachInstanceItsShutdownTimeAndMarksAllForTheLongest() {
        server.set("db", RUNNING)
                .putObject("expanded_config")
                .put("boot.host_shutdown_timeout", "900");
        try (var _ = begin(Action.STOP, "web", "db")) {
            var mark = PauseMark.of(api.instances().get("default", "web").value()).orElseThrow();
            assertThat(mark.until()).isAfter(NOW.plus(LONG).plusSeconds(900));
        }
        assertThat(server.timeouts()).containsEntry("stop web", 120).containsEntry("stop db", 900);
    }

    @Test
    void pausesAnEphemeralInstanceInsteadOfStoppingIt() {
        server.set("web", RUNNING).put("ephemeral", true);
        begin(Action.STOP, "web").end();
        assertThat(server.changes())
                .containsExactly("mark web", "freeze web", "unfreeze web", "unmark web");
    }

    @Test
    void isNotIntactIfAnInstanceRanMeanwhile() {
        var resumed = begin(Action.PAUSE, "web");
        server.set("web", RUNNING);
        assertThat(resumed.end().intact()).isFalse();
        server.set("db", STOPPED);
        var restarted = begin(Action.PAUSE, "db");
        server.set("db", STOPPED).put("last_used_at", NOW.toString());
        assertThat(restarted.end().intact()).isFalse();
    }

    @Test
    void resumesAtOnceWhenStoppedWhileTheWorkGoesOn() {
        var pause = begin(Action.STOP, "web");
        stopped.set(true);
        await().atMost(LONG).until(() -> server.changes().contains("start web"));
        assertThat(pause.end().intact()).isFalse();
    }

    @Test
    void resumesForAnInterruptedThreadAndAfterAnError() {
        var pause = begin(Action.PAUSE, "web");
        server.fail("unfreeze web", 500);
        Thread.currentThread().interrupt();
        pause.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(server.changes()).endsWith("unfreeze web", "unfreeze web", "unmark web");
        assertThat(run.remarks()).isEmpty();
    }

    @Test
    void givesTheOthersBackIfOneCannotBePaused() {
        server.fail("freeze db", 403);
        assertThat(failure("web", "db")).startsWith("db could not be paused: planted");
        assertThat(server.changes())
                .contains("unfreeze web", "unmark web", "unmark db")
                .doesNotContain("unfreeze db");
    }

    @Test
    void waitsForAPauseWhoseAnswerIsLost() {
        server.fail("freeze web", 504);
        assertThat(failure("web")).startsWith("web could not be paused");
        assertThat(server.changes()).endsWith("unfreeze web", "unmark web");
    }

    @Test
    void touchesNothingWithoutAWatchdog() {
        watchdog = "echo no such class >&2; exit 1";
        assertThat(failure("web")).contains("did not start", "no such class");
        assertThat(server.changes()).isEmpty();
    }

    @Test
    void leavesTheMarkOfALiveRunAlone() {
        mark("web", RUNNING, false, "admin@elsewhere", NOW.plusSeconds(1));
        mark("db", FROZEN, false, "admin@elsewhere", NOW.plusSeconds(1));
        assertThat(run.recover()).isFalse();
        assertThat(failure("web")).contains("by another run");
        assertThat(server.changes()).isEmpty();
    }

    @Test
    void recoversWhatDeadRunsHaveLeftAndOnlyClearsVoidMarks() {
        var past = NOW.minusSeconds(1);
        mark("web", FROZEN, false, ConsoleProcess.current().owner(), NOW.plusSeconds(1));
        mark("db", STOPPED, true, "admin@elsewhere", past);
        mark("resumed", RUNNING, true, "admin@elsewhere", past);
        mark("restarted", STOPPED, true, "admin@elsewhere", past);
        server.set("restarted", STOPPED).put("last_used_at", NOW.toString());
        server.set("copy", STOPPED).set("config", server.set("db", STOPPED).path("config"));
        assertThat(run.recover()).isTrue();
        assertThat(server.changes())
                .containsExactly(
                        "unfreeze web",
                        "unmark web",
                        "start db",
                        "unmark db",
                        "unmark resumed",
                        "unmark restarted",
                        "unmark copy");
        assertThat(run.remarks()).hasSize(2);
    }

    /// Sets the mark of a process that does not exist.
    private void mark(String name, int status, boolean stop, String owner, Instant until) {
        var mark =
                new PauseMark(key(name), stop, Instant.EPOCH, owner, Integer.MAX_VALUE, NOW, until);
        server.set(name, status)
                .putObject("config")
                .put(PauseMark.KEY, Json.mapper().writeValueAsString(mark));
    }

    private String failure(String... names) {
        return catchThrowableOfType(FailedException.class, () -> begin(Action.PAUSE, names))
                .words()
                .in(new Messages(Language.ENGLISH, Clock.systemUTC()));
    }

    private Interruption begin(Action action, String... names) {
        var targets =
                Stream.of(names)
                        .map(name -> new InterruptionTarget(key(name), action, "", "", LONG));
        return run.begin(targets.toList(), LONG, stopped::get);
    }

    private static InstanceKey key(String name) {
        return new InstanceKey("default", name);
    }
}
