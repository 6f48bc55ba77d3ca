package dev.pileus.model.instances.mover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.VolumeSteps;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.GateProxy;
import dev.pileus.testkit.RealCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/// Moves one container back and forth between `m2` and `m3`, through a proxy at `m1` that lets a
/// fault strike after a chosen change.
final class MoveDrill implements AutoCloseable {
    static final String GUEST = "db";
    private static final InstanceKey KEY = new InstanceKey("default", GUEST);

    private final RealCluster cluster;
    private final MoveTrial trial;
    private final String pool;
    private final boolean withVolume;
    private final GateProxy proxy;
    private final Path socket;
    private final List<String> changes = new CopyOnWriteArrayList<>();
    private final List<String> definition;
    private String token = "";

    enum Fault {
        CONSOLE_DIES,
        SOURCE_DIES,
        TARGET_DIES,
        TARGET_FILLS
    }

    /// Launches the container.
    ///
    /// @param linked whether its disks have hard links
    MoveDrill(RealCluster cluster, MoveTrial trial, String pool, boolean withVolume, boolean linked)
            throws IOException {
        this.cluster = cluster;
        this.trial = trial;
        this.pool = pool;
        this.withVolume = withVolume;
        cluster.launch(GUEST, "m2", "-s", pool);
        if (withVolume) {
            cluster.client("config", "set", GUEST, "boot.autostart=true");
            cluster.client("storage", "volume", "create", pool, "data", "--target", "m2");
            cluster.client(
                    "config",
                    "device",
                    "add",
                    GUEST,
                    "data",
                    "disk",
                    "pool=" + pool,
                    "source=data",
                    "path=/data");
        }
        shell(
                "/bin/busybox mkdir -p /data; /bin/busybox head -c 4000000 /dev/urandom > /data/bulk");
        if (linked) {
            shell("echo > /a; /bin/busybox ln /a /b; /bin/busybox ln /data/bulk /data/twin");
        }
        socket = cluster.root().resolve("drill-" + UUID.randomUUID().toString().substring(0, 8));
        proxy = new GateProxy(socket, cluster.socket("m1"));
        definition = trial.definition(GUEST);
    }

    /// Moves the container without a fault, and returns the changes that this takes.
    List<String> rehearse() {
        var target = target();
        var outcome = move(target, Integer.MAX_VALUE, () -> true);
        assertThat(outcome.isDone()).as(MoveTrial.text(outcome)).isTrue();
        assertClean(target);
        return List.copyOf(changes);
    }

    /// Lets a fault strike at the first request after a number of changes, mends its cause, and
    /// runs the move again.
    void suffer(Fault fault, int step) {
        var source = trial.instance(GUEST).location();
        var target = target();
        var victim = fault == Fault.SOURCE_DIES ? source : target;
        var filler = cluster.member(target).stateDir().resolve("storage-pools/" + pool + "/filler");
        var struck = new AtomicBoolean();
        var outcome =
                move(
                        target,
                        step,
                        () -> {
                            if (!struck.getAndSet(true)) {
                                switch (fault) {
                                    case SOURCE_DIES, TARGET_DIES -> cluster.killDaemon(victim);
                                    case TARGET_FILLS -> fill(filler);
                                    case CONSOLE_DIES -> {}
                                }
                            }
                            return fault != Fault.CONSOLE_DIES;
                        });
        var story =
                "%s after %s: %s"
                        .formatted(
                                fault,
                                changes.stream().limit(step).toList(),
                                MoveTrial.text(outcome));
        try {
            if (struck.get() && (fault == Fault.SOURCE_DIES || fault == Fault.TARGET_DIES)) {
                cluster.startDaemon(victim);
                cluster.awaitOnline();
            }
            Command.of("rm", "-f", filler.toString()).output();
            assertThat(trial.server().instances().list())
                    .filteredOn(Instance::isUp)
                    .hasSizeLessThan(2);
            await("the end of the server's operations")
                    .atMost(Duration.ofMinutes(2))
                    .untilAsserted(() ->
                            assertThat(trial.server().operations().list())
                                    .filteredOn(operation ->
                                            !operation.isFinished()
                                                    && !operation.operationClass().equals("token"))
                                    .isEmpty());
            if (!MoveMark.all(trial.server().instances().list()).isEmpty()) {
                trial.succeed(new FinishMoveRequest(KEY));
            }
            assertClean(trial.instance(GUEST).location());
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError(story + "\n" + failure.getMessage(), failure);
        }
    }

    private static void fill(Path filler) {
        var script =
                "for size in 256M 32M 4M 512K 64K; do while fallocate -o $(stat -c %s \"$0\" || echo 0) -l $size \"$0\"; do :; done; done; true";
        Command.of("sh", "-c", script, filler.toString()).output();
    }

    private String target() {
        return trial.instance(GUEST).location().equals("m2") ? "m3" : "m2";
    }

    /// Writes a new token into both disks, and runs the move.
    ///
    /// @param afterwards is asked whether a request may pass, once `step` changes have
    private Outcome move(String target, int step, BooleanSupplier afterwards) {
        token = UUID.randomUUID().toString();
        shell("echo %1$s > /token; echo %1$s > /data/token".formatted(token));
        var plan = trial.plan(MoveTrial.move(GUEST, target));
        changes.clear();
        proxy.admit(request -> {
            boolean passes = changes.size() < step || afterwards.getAsBoolean();
            if (passes && !request.startsWith("GET ") && !request.contains("/exec")) {
                changes.add(request.replaceFirst("\\?.*", ""));
            }
            return passes;
        });
        try (var console = ServerClient.open(ClientSettings.unix(socket))) {
            return MoveTrial.run(console, plan);
        }
    }

    private void assertClean(String member) {
        assertThat(trial.names()).containsExactly(GUEST);
        assertThat(trial.instance(GUEST))
                .extracting(Instance::location, Instance::isRunning)
                .containsExactly(member, true);
        assertThat(trial.definition(GUEST)).isEqualTo(definition);
        assertThat(trial.server().instances().listBackups("default", GUEST)).isEmpty();
        assertThat(trial.server().volumes().list("default", pool))
                .noneMatch(volume -> VolumeSteps.hasBackups(trial.server(), pool, volume));
        assertThat(shell("cat /token /data/token").lines()).containsExactly(token, token);
        assertThat(trial.volumes(pool))
                .hasSize(withVolume ? 1 : 0)
                .allSatisfy(volume ->
                        assertThat(volume).startsWith("data@" + member).doesNotContain("pileus"));
    }

    private String shell(String script) {
        return cluster.client("exec", GUEST, "--", "sh", "-ec", script);
    }

    @Override
    public void close() throws IOException {
        proxy.close();
    }

    void remove() {
        var member = trial.instance(GUEST).location();
        cluster.client("delete", "--force", GUEST);
        if (withVolume) {
            cluster.client("storage", "volume", "delete", pool, "data", "--target", member);
        }
    }
}
