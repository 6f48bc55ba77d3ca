package dev.pileus.model.instances.mover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Operation;
import dev.pileus.model.members.maintenance.BridgedGuests;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Evacuates and restores a member whose containers keep writing, on each server and on both kinds
/// of pool, and compares what the user finds afterwards.
@RealBtrfs
@RealContainers
class MoverIT {
    private static final Logger LOG = LoggerFactory.getLogger(MoverIT.class);
    private static final String POOL = "fast";

    @Test
    @RealIncus
    void onIncus() {
        onBothPools(IncusCluster::start);
    }

    @Test
    @RealIncus6
    void onIncus6() {
        onBothPools(Incus6Cluster::start);
    }

    @Test
    @RealLxd
    void onLxd() {
        onBothPools(options -> LxdCluster.start(options.offlineThreshold(Duration.ofSeconds(20))));
    }

    @Test
    @RealPileus
    void onPileus() {
        onBothPools(PileusCluster::start);
    }

    /// The reason why the console does not use this request of Incus.
    @Test
    @RealIncus
    void theRefreshMigrationOfIncusMakesCloudInitRunAgain() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2));
                var trial = new MoveTrial(cluster)) {
            trial.createPool(POOL, "btrfs", "size=1GiB");
            cluster.launch("web", "m1", "-s", POOL);
            var key = "volatile.cloud-init.instance-id";
            var before = trial.instance("web").volatileKey(key);

            cluster.client("move", "web", "--target", "m2", "--stateless", "--refresh");

            assertThat(trial.instance("web").volatileKey(key)).isNotEmpty().isNotEqualTo(before);
        }
    }

    @Test
    @RealIncus
    void anInstanceLeavesThePoolThatItHasFilled() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2));
                var trial = new MoveTrial(cluster)) {
            cluster.client("storage", "create", POOL, "btrfs", "size=300MiB", "--target", "m1");
            cluster.client("storage", "create", POOL, "btrfs", "size=1GiB", "--target", "m2");
            cluster.client("storage", "create", POOL, "btrfs");
            cluster.launch("web", "m1", "-s", POOL);
            cluster.client(
                    "exec",
                    "web",
                    "--",
                    "sh",
                    "-c",
                    "for f in a b c; do cat /dev/urandom >/$f; busybox sync; done; true");

            trial.succeed(MoveTrial.move("web", "m2"));

            assertThat(trial.instance("web"))
                    .extracting(Instance::location, Instance::isRunning)
                    .containsExactly("m2", true);
        }
    }

    /// The console's socket is that of `m1`, which forwards the search to `m2`. The link comes
    /// first in the export, and what follows fits into no buffer.
    @Test
    @RealIncus
    void aSearchThatEndsEarlyLeavesNoExportRunning() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2));
                var trial = new MoveTrial(cluster)) {
            cluster.launch("web", "m2");
            var fill = "echo >/a; busybox ln /a /aa; head -c 40000000 /dev/urandom >/z";
            cluster.client("exec", "web", "--", "sh", "-c", fill);

            trial.succeed(MoveTrial.move("web", "m1"));

            assertThat(trial.server().operations().list()).allMatch(Operation::isFinished);
        }
    }

    private static void onBothPools(Function<ClusterOptions, RealCluster> start) {
        try (var cluster = start.apply(ClusterOptions.size(2).inNamespaces());
                var trial = new MoveTrial(cluster)) {
            trial.createPool(POOL, "btrfs", "size=1GiB");
            BridgedGuests.prepare(cluster);
            keepsEverything(cluster, trial, POOL);
            if (cluster instanceof LxdCluster) {
                refusesToLoseTheAclsOfShiftedFiles(cluster, trial);
            } else {
                keepsEverything(cluster, trial, "default");
            }
        }
    }

    /// Neither LXD's rsync nor its export has these ACLs.
    private static void refusesToLoseTheAclsOfShiftedFiles(RealCluster cluster, MoveTrial trial) {
        var db = DataWorkload.of(cluster, "db").create("default", "m2");
        var tree = db.tree();
        var started = trial.instance("db").lastUsedAt();

        var outcome = trial.run(MoveTrial.evacuation("m2"));

        assertThat(MoveTrial.text(outcome)).contains("db stays on m2", "ACLs of shifted files");
        assertThat(trial.instance("db").lastUsedAt()).isEqualTo(started);
        assertThat(db.tree()).isEqualTo(tree);
    }

    private static void keepsEverything(RealCluster cluster, MoveTrial trial, String pool) {
        var db = DataWorkload.of(cluster, "db").create(pool, "m2");
        cluster.client(
                "storage", "volume", "set", pool, db.volume(), "user.note=kept", "--target", "m2");
        cluster.client(
                "config", "set", "db", "boot.autostart=true", "security.protection.delete=true");
        cluster.client("init", RealCluster.IMAGE, "reader", "-s", pool, "--target", "m2");
        cluster.client(
                "config",
                "device",
                "add",
                "reader",
                "data",
                "disk",
                "pool=" + pool,
                "source=" + db.volume(),
                "path=/data");
        var web =
                Stream.concat(
                        Stream.of("-s", pool), Stream.of(BridgedGuests.withAddress("10.77.0.11")));
        cluster.launch("web", "m2", web.toArray(String[]::new));
        cluster.client(
                "exec", "web", "--", "sh", "-c", "echo a > /linked; /bin/busybox ln /linked /twin");
        snapshot(cluster, "db");
        var names = List.of("db", "reader", "web");
        var definitions = names.stream().map(trial::definition).toList();
        var volumes = trial.volumes(pool);
        var tree = db.tree();

        long written = roundOfWriter(db);
        LOG.info("{}: {}", pool, trial.succeed(MoveTrial.evacuation("m2")));

        assertThat(names)
                .allSatisfy(name -> assertThat(trial.instance(name).location()).isEqualTo("m1"));
        assertThat(trial.instance("reader").isUp()).isFalse();
        assertThat(trial.names()).containsExactlyInAnyOrderElementsOf(names);
        assertThat(trial.volumes(pool)).containsExactly(volumes.getFirst().replace("@m2", "@m1"));
        assertWhole(db, tree, written);

        written = roundOfWriter(db);
        var result = trial.succeed(MoveTrial.restore("m2"));
        LOG.info("{}: {}", pool, result);

        assertThat(result).containsPattern("Downtime: .*web \\d+\\.\\d s");
        assertThat(names)
                .allSatisfy(name -> assertThat(trial.instance(name).location()).isEqualTo("m2"));
        assertThat(trial.names()).containsExactlyInAnyOrderElementsOf(names);
        assertThat(names.stream().map(trial::definition)).containsExactlyElementsOf(definitions);
        assertThat(trial.volumes(pool)).isEqualTo(volumes);
        assertWhole(db, tree, written);
        assertThat(cluster.client("exec", "web", "--", "/bin/busybox", "stat", "-c", "%h", "/twin"))
                .isEqualTo("2");

        cluster.client("config", "unset", "db", "security.protection.delete");
        cluster.client("delete", "--force", "db", "reader", "web");
        cluster.client("storage", "volume", "delete", pool, db.volume(), "--target", "m2");
    }

    private static void snapshot(RealCluster cluster, String instance) {
        var body = "{\"name\":\"daily\",\"expires_at\":\"2099-01-01T00:00:00Z\"}";
        cluster.client(
                "query",
                "--wait",
                "-X",
                "POST",
                "-d",
                body,
                "/1.0/instances/" + instance + "/snapshots");
    }

    /// Starts the writer, and returns a round that it has written.
    private static long roundOfWriter(DataWorkload db) {
        return Long.parseLong(db.startWriting().exec("cat", "/mnt/volume/counter").strip());
    }

    /// The writer ends with the shutdown, so root and volume must be of that one moment.
    private static void assertWhole(DataWorkload db, List<String> tree, long written) {
        assertThat(db.integrity()).isEqualTo("ok");
        assertThat(db.moment()).matches(DataWorkload.Moment::isOne);
        assertThat(db.moment().volume()).isGreaterThan(written);
        assertThat(db.tree()).containsExactlyElementsOf(tree);
    }
}
