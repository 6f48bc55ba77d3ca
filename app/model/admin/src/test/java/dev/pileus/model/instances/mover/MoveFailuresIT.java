package dev.pileus.model.instances.mover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.DebianImage;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.GeneratedTree;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Lets moves meet refusals, lost answers, slow guests and changes since their plan.
@RealIncus
class MoveFailuresIT {
    private final IncusCluster cluster;
    private final MoveTrial trial;
    private final GateProxy proxy;
    private final ServerClient console;

    MoveFailuresIT(IncusCluster cluster, @TempDir Path folder) throws IOException {
        this.cluster = cluster;
        trial = new MoveTrial(cluster);
        proxy = new GateProxy(folder.resolve("socket"), cluster.socket("m1"));
        console = ServerClient.open(ClientSettings.unix(folder.resolve("socket")));
    }

    @AfterEach
    void close() throws IOException {
        console.close();
        proxy.close();
        trial.close();
        cluster.tidy();
    }

    @ParameterizedTest
    @CsvSource({
        "PUT /1.0/instances/web/state, 1",
        "POST /1.0/instances/web?, 1",
        "PUT /1.0/instances/web/state, 2"
    })
    void aLostAnswerLeavesTheInstanceRunningWhereTheResultSays(String request, int occurrence) {
        cluster.launch("web", "m2");
        var plan = trial.plan(MoveTrial.move("web", "m3"));
        var seen = new AtomicInteger();
        var lost = new AtomicBoolean();
        proxy.admit(line -> {
            seen.addAndGet(line.startsWith(request) ? 1 : 0);
            return seen.get() < occurrence || !line.contains("/wait") || lost.getAndSet(true);
        });

        var outcome = MoveTrial.run(console, plan);

        assertThat(lost).isTrue();
        assertRuns("web", outcome.isDone() ? "m3" : "m2");
    }

    @Test
    void anInstanceThatDoesNotStartOnItsTargetIsTakenBack() {
        cluster.launch("web", "m2");
        cluster.client(
                "config",
                "device",
                "add",
                "web",
                "port",
                "proxy",
                "listen=tcp:127.0.0.1:18431",
                "connect=tcp:127.0.0.1:80");
        var plan = trial.plan(MoveTrial.move("web", "m3"));
        var start = proxy.hold("\"start\"");
        var run = CompletableFuture.supplyAsync(() -> MoveTrial.run(console, plan));
        await().atMost(Duration.ofMinutes(1)).until(start::isReached);
        var returning = proxy.hold("\"migration\":true");
        try (var _ = new ServerSocket(18431, 1, InetAddress.getLoopbackAddress())) {
            start.pass();
            await().atMost(Duration.ofMinutes(1)).until(returning::isReached);
        } catch (IOException taken) {
            throw new UncheckedIOException(taken);
        }
        returning.pass();

        assertThat(MoveTrial.text(run.join()))
                .contains("web did not start on m3, and is back on m2");
        assertRuns("web", "m2");
    }

    @Test
    void anInstanceThatHasBecomeEphemeralIsNotStopped() {
        cluster.launch("web", "m2");
        var plan = trial.plan(MoveTrial.move("web", "m3"));
        cluster.client("config", "set", "web", "--property", "ephemeral=true");

        assertThat(MoveTrial.run(console, plan).isDone()).isFalse();
        assertRuns("web", "m2");
    }

    @Test
    void anInstanceThatWasStoppedSinceThePlanIsNotStarted() {
        cluster.launch("web", "m2");
        var plan = trial.plan(MoveTrial.move("web", "m3"));
        cluster.client("stop", "--force", "web");

        MoveTrial.run(console, plan);

        assertThat(trial.instance("web").isUp()).isFalse();
        assertThat(trial.instance("web").config()).doesNotContainKey(MoveMark.KEY);
    }

    @Test
    void aCancellationStartsTheMovedReplicaAndStopsNoOther() {
        cluster.launch("db1", "m2", "-c", "user.pileus.apart=db");
        cluster.launch("db2", "m2", "-c", "user.pileus.apart=db");
        var started = trial.instance("db2").lastUsedAt();
        var plan = trial.plan(MoveTrial.evacuation("m2"));
        var cancelled = new AtomicBoolean();
        proxy.admit(request -> {
            cancelled.compareAndSet(false, request.startsWith("POST /1.0/instances/db1?"));
            return true;
        });

        var outcome = MoveTrial.run(console, plan, cancelled::get);

        assertThat(outcome.isDone()).isFalse();
        assertThat(trial.instance("db1").isRunning()).isTrue();
        assertRuns("db2", "m2");
        assertThat(trial.instance("db2").lastUsedAt()).isEqualTo(started);
    }

    @Test
    void anInstanceThatArrivesMeanwhileIsMovedTooUnlessItWouldBeLost() {
        cluster.launch("web", "m2");
        var plan = trial.plan(MoveTrial.evacuation("m2"));
        cluster.launch("job", "m2", "--ephemeral");
        cluster.launch("late", "m2");

        assertThat(MoveTrial.text(MoveTrial.run(console, plan)))
                .contains("job is on m2, which the plan did not foresee");
        assertRuns("job", "m2");

        cluster.client("delete", "--force", "job");
        assertThat(MoveTrial.text(MoveTrial.run(console, plan)))
                .contains("late arrived during the evacuation, and was moved too");
        assertThat(trial.instance("late").location()).isNotEqualTo("m2");
    }

    @Test
    void aStartDuringTheCopyOfAVolumeTakesTheMoveBack() {
        launchWithVolume();
        var plan = trial.plan(MoveTrial.move("db", "m3"));
        proxy.admit(request -> {
            if (request.startsWith("POST /1.0/storage-pools/") && !trial.instance("db").isUp()) {
                cluster.client("start", "db");
                cluster.client("stop", "db");
            }
            return true;
        });

        assertThat(MoveTrial.text(MoveTrial.run(console, plan)))
                .contains("db was started or changed during its move");
        assertRuns("db", "m2");
        removeWithVolume("m2");
    }

    @Test
    void aVolumeIsNotDeletedAfterSomeoneElseHasMovedItsInstance() {
        launchWithVolume();
        var plan = trial.plan(MoveTrial.move("db", "m3"));
        var killed = new AtomicBoolean();
        proxy.admit(request ->
                !killed.compareAndExchange(false, request.startsWith("POST /1.0/instances/db?"))
                        && !killed.get());
        MoveTrial.run(console, plan);
        cluster.client("start", "db");
        cluster.client("exec", "db", "--", "sh", "-c", "echo >/rows/newer");
        cluster.client("stop", "db");
        cluster.client("move", "db", "--target", "m3");
        cluster.client("start", "db");

        var outcome = trial.run(new FinishMoveRequest(new InstanceKey("default", "db")));

        assertThat(MoveTrial.text(outcome)).contains("nothing was deleted");
        assertThat(trial.volumes("default")).hasSize(2);
        removeWithVolume("m2");
        volume("delete", "m3");
    }

    @Test
    void aRestoreThatDoesNotBeginLeavesTheStockClientItsKey() {
        cluster.launch("web", "m2");
        trial.succeed(MoveTrial.evacuation("m2"));
        proxy.admit(request -> !request.startsWith("POST /1.0/cluster/members/m2/state"));

        assertThat(MoveTrial.run(console, trial.plan(MoveTrial.restore("m2"))).isDone()).isFalse();
        cluster.client("cluster", "restore", "m2", "--force");

        assertRuns("web", "m2");
    }

    @Test
    void aTakenVolumeNameEndsAnEvacuationBeforeAnyInstanceStops() {
        cluster.launch("app", "m2");
        launchWithVolume();
        var started = trial.instance("app").lastUsedAt();
        var plan = trial.plan(MoveTrial.evacuation("m2"));
        var targets = List.of("m1", "m3");
        targets.forEach(member -> volume("create", member));

        assertThat(MoveTrial.text(MoveTrial.run(console, plan)))
                .contains("already has a volume default/rows");

        assertRuns("app", "m2");
        assertThat(trial.instance("app").lastUsedAt()).isEqualTo(started);
        assertThat(trial.plan(MoveTrial.evacuation("m2")).effects(trial.image()))
                .map(effect -> MoveTrial.ENGLISH.text(effect.cause().reason()))
                .anyMatch(reason -> reason.contains("default/rows also exists on m1, m3"));
        removeWithVolume("m2");
        targets.forEach(member -> volume("delete", member));
    }

    @Test
    @ExtendWith(DebianImage.class)
    void hardLinksThatNothingKeepsEndAnEvacuationBeforeAnyInstanceStops() {
        cluster.client("project", "set", "default", "limits.instances=9");
        try {
            cluster.launch("app", "m2", "-c", "cluster.evacuate=migrate");
            cluster.client("image", "import", DebianImage.TARBALL.toString(), "--alias", "debian");
            cluster.client("launch", "debian", "web", "--target", "m2", "-q");
            cluster.client("exec", "web", "--", "ln", "/etc/passwd", "/twin");
            var started = trial.instance("app").lastUsedAt();

            assertThat(MoveTrial.text(trial.run(MoveTrial.evacuation("m2"))))
                    .contains("web may have hard links or ACLs", "restricted or has limits");

            assertRuns("app", "m2");
            assertThat(trial.instance("app").lastUsedAt()).isEqualTo(started);
        } finally {
            cluster.client("project", "unset", "default", "limits.instances");
            cluster.client("image", "delete", "debian");
        }
    }

    @Test
    void anInstanceThatIsRenamedInItsMoveIsReportedUntilItHasItsNameBack() {
        launchWithVolume();
        cluster.client("config", "set", "db", "boot.autostart=true");
        var plan = trial.plan(MoveTrial.move("db", "m3"));
        var killed = new AtomicBoolean();
        proxy.admit(request ->
                !killed.compareAndExchange(false, request.startsWith("POST /1.0/instances/db?"))
                        && !killed.get());
        MoveTrial.run(console, plan);
        cluster.client("rename", "db", "other");
        var finish = new FinishMoveRequest(new InstanceKey("default", "db"));

        assertThat(MoveTrial.text(trial.run(finish))).contains("db was renamed to other");

        cluster.client("rename", "other", "db");
        trial.succeed(finish);
        assertRuns("db", "m2");
        assertThat(trial.instance("db").config()).containsEntry("boot.autostart", "true");
        removeWithVolume("m2");
    }

    @Test
    void pausedInstancesAreResumedForTheirShutdown() {
        cluster.launch("leaves", "m2");
        cluster.launch("stays", "m2", "-c", "cluster.evacuate=stop");
        cluster.client("pause", "leaves", "stays");

        assertThat(trial.succeed(MoveTrial.evacuation("m2"))).doesNotContain("force");

        assertThat(trial.instance("leaves").isRunning()).isTrue();
        assertThat(trial.instance("stays").isUp()).isFalse();
    }

    private void volume(String verb, String member) {
        cluster.client("storage", "volume", verb, "default", "rows", "--target", member);
    }

    private void launchWithVolume() {
        cluster.launch("db", "m2");
        volume("create", "m2");
        cluster.client(
                "config",
                "device",
                "add",
                "db",
                "rows",
                "disk",
                "pool=default",
                "source=rows",
                "path=/rows");
    }

    private void removeWithVolume(String member) {
        cluster.client("delete", "--force", "db");
        volume("delete", member);
    }

    @Test
    void aShutdownOfMoreThanThirtySecondsIsNotCutShort() {
        var init =
                "#!/bin/sh\ntrap 'sleep 35; : >/clean; exit' PWR\n: >/booted\nwhile sleep 3600 & wait $!; do :; done";
        cluster.launch("leaves", "m2");
        cluster.launch("stays", "m2", "-c", "cluster.evacuate=stop");
        for (var name : List.of("leaves", "stays")) {
            cluster.client(
                    "exec",
                    name,
                    "--",
                    "sh",
                    "-ec",
                    "echo \"$0\" >/next; busybox chmod +x /next; busybox mv /next /sbin/init",
                    init);
            cluster.client("restart", "--force", name);
            await().until(() -> files(name).contains("booted"));
        }

        trial.succeed(MoveTrial.evacuation("m2"));
        assertThat(files("leaves")).contains("clean");
        cluster.client("delete", "--force", "leaves");
        cluster.client("cluster", "restore", "m2", "--force");

        assertThat(files("stays")).contains("clean");
    }

    @Test
    void theStockClientRestoresAllButInstancesWithVolumes() {
        cluster.launch("web", "m2");
        launchWithVolume();
        trial.succeed(MoveTrial.evacuation("m2"));
        var away = trial.instance("db").location();

        cluster.client("cluster", "restore", "m2", "--force");

        assertRuns("web", "m2");
        assertRuns("db", away);
        trial.succeed(MoveTrial.restore("m2"));
        assertRuns("db", "m2");
        removeWithVolume("m2");
    }

    @Test
    void theNextEvacuationEndsTheMoveOfAKilledConsole() {
        cluster.launch("web", "m2");
        var plan = trial.plan(MoveTrial.evacuation("m2"));
        var killed = new AtomicBoolean();
        proxy.admit(request ->
                !killed.get()
                        && (!request.startsWith("POST /1.0/instances/web?")
                                || killed.getAndSet(true)));
        MoveTrial.run(console, plan);
        assertThat(trial.instance("web").isUp()).isFalse();

        trial.run(MoveTrial.evacuation("m2"));

        assertThat(trial.instance("web").location()).isNotEqualTo("m2");
        assertRuns("web", trial.instance("web").location());
    }

    @Test
    @ExtendWith(DebianImage.class)
    void debianFindsItsOwnAclAndKeepsIt() {
        cluster.client("image", "import", DebianImage.TARBALL.toString(), "--alias", "debian");
        cluster.client("launch", "debian", "web", "--target", "m2", "-q");
        var split =
                "find / -xdev -type f -links +1 -exec sh -c 'cp -p $0 $0.new; mv $0.new $0' {} ';'";
        cluster.client(
                "exec",
                "web",
                "--",
                "sh",
                "-ec",
                "until systemctl is-active -q multi-user.target; do sleep 0.2; done; rm -rf /var/log/journal /run/log; "
                        + split
                        + "; : >/shared");
        var context = StepContext.detached(console);
        var key = new InstanceKey("default", "web");
        assertThat(DiskSurvey.inGuest(context, key, "/").orElseThrow())
                .matches(survey -> !survey.special() && survey.bytes() > 1 << 20);
        Command.of(
                        "setfattr",
                        "-n",
                        "system.posix_acl_access",
                        "-v",
                        GeneratedTree.ACL,
                        "/proc/"
                                + trial.server().instances().state("default", "web").pid()
                                + "/root/shared")
                .output();
        assertThat(DiskSurvey.inGuest(context, key, "/").orElseThrow().special()).isTrue();

        trial.succeed(MoveTrial.move("web", "m3"));

        assertThat(cluster.client("exec", "web", "--", "ls", "-l", "/shared").charAt(10))
                .isEqualTo('+');
        cluster.client("delete", "--force", "web");
        cluster.client("image", "delete", "debian");
    }

    private String files(String instance) {
        return cluster.client("exec", instance, "--", "ls", "/");
    }

    private void assertRuns(String name, String member) {
        assertThat(trial.instance(name))
                .extracting(Instance::location, Instance::isRunning)
                .containsExactly(member, true);
        assertThat(trial.instance(name).config()).doesNotContainKey(MoveMark.KEY);
    }
}
