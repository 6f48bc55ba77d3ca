package dev.pileus.command;

import static dev.pileus.command.SavedClusters.instance;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Keeps a standby of the busy data workload `web` of the real cluster `a` on `b`.
@Timeout(900)
@RealIncus
class StandbyIT {
    private static final ClusterOptions ONE = ClusterOptions.size(1);
    private static final String ADDRESS = "10.77.0.50";

    @TempDir private Path home;
    @TempDir private Path archives;

    @Test
    void copiesRefreshesAndGoesBackWithTheVolume() throws Exception {
        try (var a = IncusCluster.start(ONE.inNamespaces());
                var b = IncusCluster.start(ONE.inNamespaces())) {
            var original = prepare(a, b, "default");
            for (var cluster : List.of(a, b)) {
                cluster.client(
                        "network",
                        "create",
                        "br",
                        "ipv4.address=10.77.0.1/24",
                        "ipv6.address=none");
            }
            a.client(
                    "config",
                    "device",
                    "add",
                    "web",
                    "eth0",
                    "nic",
                    "network=br",
                    "ipv4.address=" + ADDRESS);
            a.client("config", "set", "web", "security.protection.delete=true");
            checkStandby(original, b);
            assertThat(instance(b, "web").devices().get("eth0"))
                    .containsEntry("ipv4.address", ADDRESS);
            checkWayBack(original, b);
        }
    }

    @Test
    @RealBtrfs
    void takesTheVolumeFromTheSameMomentOnBtrfs() throws Exception {
        try (var a = IncusCluster.start(ONE);
                var b = IncusCluster.start(ONE)) {
            for (var cluster : List.of(a, b)) {
                cluster.client("storage", "create", "cow", "btrfs", "size=1GiB", "--target=m1");
                cluster.client("storage", "create", "cow", "btrfs");
            }
            var original = prepare(a, b, "cow");
            checkStandby(original, b);

            original.stopWriting();
            a.client("config", "device", "remove", "web", "data");
            assertThat(copy(0, "--refresh", "--acknowledge")).contains(": Pull");
            assertThat(DataWorkload.of(b, "web").start().shell("stat -c %h srv/tree/linked"))
                    .containsOnlyOnce("2");
        }
    }

    @Test
    @RealPileus
    void keepsAStandbyBetweenEngines() throws Exception {
        try (var a = PileusCluster.start(ONE);
                var b = PileusCluster.start(ONE)) {
            var original = prepare(a, b, "default");
            checkStandby(original, b);
            checkWayBack(original, b);
        }
    }

    @Test
    @RealLxd
    void keepsAStandbyBetweenLxdServers() throws Exception {
        try (var a = LxdCluster.start(ONE);
                var b = LxdCluster.start(ONE)) {
            prepareStopped(a, b);
            a.client("start", "web");
            copy(0);
            var original = DataWorkload.of(a, "web");
            original.exec("sh", "-c", "busybox ln /note /link; echo second > /mnt/note");
            copy(0, "--refresh");

            assertOnlyTheStandby(b, "data");
            var standby = DataWorkload.of(b, "web").start();
            assertThat(standby.exec("busybox", "stat", "-c", "%h", "/link").strip()).isEqualTo("2");
            assertThat(standby.exec("busybox", "cat", "/mnt/note")).contains("second");
        }
    }

    @Test
    void erasesNothingThatWasWrittenIntoTheStoppedCopy() throws Exception {
        try (var a = IncusCluster.start(ONE);
                var b = IncusCluster.start(ONE)) {
            prepareStopped(a, b);
            copy(0, "--refresh");
            assertThat(read(b, "web/note")).isEqualTo("first");
            copy(0, "--refresh");

            write(b, "web/own", "mine");
            assertThat(copy(4, "--refresh"))
                    .contains("while it was stopped", "changed: /.", "--acknowledge");
            assertThat(read(b, "web/own")).isEqualTo("mine");
            copy(0, "--refresh", "--acknowledge");

            b.client("storage", "volume", "file", "push", file("mine"), "default", "data/own");
            assertThat(copy(4, "--refresh"))
                    .contains("changed: default/data.", "and 1 volume will be lost");
            copy(0, "--refresh", "--acknowledge");
            // Neither a schedule nor a namesake of the original hides the copy's own snapshot.
            b.client("storage", "volume", "set", "default", "data", "snapshots.schedule=@yearly");
            a.client("storage", "volume", "snapshot", "create", "default", "data", "own");
            b.client("storage", "volume", "snapshot", "create", "default", "data", "snap0");
            b.client("storage", "volume", "snapshot", "create", "default", "data", "own");
            assertThat(copy(4, "--refresh")).contains("b:default/data may be deleted: own.");
            b.client("storage", "volume", "snapshot", "delete", "default", "data", "own");
            b.client("init", RealCluster.IMAGE, "other");
            b.client("storage", "volume", "attach", "default", "data", "other", "data", "/mnt");
            assertThat(copy(4, "--refresh", "--acknowledge"))
                    .contains("others use it: instances/other");
            b.client("delete", "other");

            write(a, "web/note", "second");
            assertThat(faulty().refresh("Put in place", () -> write(b, "web/own", "late")))
                    .contains("during the refresh", "kept as b:web-replaced-");
            assertThat(read(b, "web/note")).isEqualTo("second");
            assertThat(read(b, kept(b) + "/own")).isEqualTo("late");
        }
    }

    @Test
    void keepsTheFormerCopyUntilTheNewOneIsVerified() throws Exception {
        try (var a = IncusCluster.start(ONE);
                var b = IncusCluster.start(ONE)) {
            prepareStopped(a, b);
            copy(0, "--refresh");
            var former = instance(b, "web");
            write(a, "web/note", "second");

            assertThat(faulty().refresh("Verify", () -> write(b, incoming(b) + "/note", "damaged")))
                    .contains("rootfs/note (content", "b:web and its volumes are as they were");
            assertOnlyTheStandby(b, "data");

            // Fails the swap after the former copy and its volume have been set aside.
            Runnable loseVolume =
                    () -> b.client("storage", "volume", "delete", "default", incoming(b) + "-0");
            assertThat(faulty().refresh("Put in place", loseVolume)).contains("as they were");
            assertOnlyTheStandby(b, "data");
            assertThat(instance(b, "web").writable()).isEqualTo(former.writable());
            assertThat(read(b, "web/note")).isEqualTo("first");

            // Ends the run as a kill does, without its clean-up.
            Runnable kill =
                    () -> {
                        throw new InternalError();
                    };
            assertThatThrownBy(() -> faulty().refresh("Verify", kill))
                    .isInstanceOf(InternalError.class);
            assertThat(incoming(b)).isNotEmpty();

            copy(0, "--refresh");
            assertThat(read(b, "web/note")).isEqualTo("second");
            assertOnlyTheStandby(b, "data");
        }
    }

    @Test
    void keepsACopyWithoutARecordOnce() throws Exception {
        try (var a = IncusCluster.start(ONE);
                var b = IncusCluster.start(ONE)) {
            prepareStopped(a, b);
            // Leaves the copy as release 0.6.0 made it.
            clusters().copy(0, "default/data", "--volume");
            assertThat(copy(0, "--refresh", "--incremental")).contains("will not be copied: data");
            List.of("user.pileus.copy-files", "user.pileus.autostart", "boot.autostart")
                    .forEach(key -> b.client("config", "unset", "web", key));
            write(b, "web/own", "mine");
            a.client("storage", "volume", "file", "push", file("new"), "default", "data/new");

            assertThat(copy(0, "--refresh")).contains("kept as b:web-replaced-");

            assertThat(b.client("storage", "volume", "file", "pull", "default", "data/new", "-"))
                    .contains("new");
            var kept = kept(b);
            assertThat(read(b, kept + "/own")).isEqualTo("mine");
            assertThat(instance(b, kept).devices().getOrDefault("data", Map.of()).get("source"))
                    .startsWith("data-replaced-");
            assertThat(instance(b, kept).config()).containsEntry("boot.autostart", "false");
            assertThat(copy(0, "--refresh")).doesNotContain("kept");
        }
    }

    /// Copies and refreshes while the original writes, and leaves a standby that has run.
    private void checkStandby(DataWorkload original, RealCluster b) {
        var tree = original.tree();
        original.startWriting();
        assertThat(copy(0)).contains("web-data will be copied too");
        var uuid = instance(b, "web").config().get("volatile.uuid");
        assertThat(uuid)
                .isNotEmpty()
                .isNotEqualTo(instance(original.cluster(), "web").config().get("volatile.uuid"));

        original.stopWriting();
        long before = original.moment().volume();
        original.startWriting();
        copy(0, "--refresh");

        original.awaitWrite();
        assertThat(instance(b, "web").config())
                .containsEntry("boot.autostart", "false")
                .containsEntry("user.pileus.autostart", "1:true")
                .containsEntry("volatile.uuid", uuid);
        assertOnlyTheStandby(b, original.volume());
        var standby = DataWorkload.of(b, "web").start();
        assertThat(standby.tree()).isEqualTo(tree);
        assertThat(standby.integrity()).isEqualTo("ok");
        assertThat(standby.moment().isOne()).as("%s", standby.moment()).isTrue();
        assertThat(standby.moment().volume()).isGreaterThanOrEqualTo(before);
        b.client("stop", "--force", "web");
    }

    private void checkWayBack(DataWorkload original, RealCluster b) {
        var a = original.cluster();
        var identity = new TreeMap<>(instance(a, "web").config());
        identity.keySet().removeIf(key -> !key.matches("volatile\\.(uuid|.*\\.hwaddr)"));
        a.client("stop", "--force", "web");
        var standby = DataWorkload.of(b, "web").start();
        standby.exec("sh", "-c", "echo failed over > /mnt/volume/note");
        var tree = standby.tree();
        b.client("stop", "--force", "web");

        clusters()
                .run(
                        0,
                        "copy",
                        "web",
                        "--connect=b",
                        "--to=a",
                        "--refresh",
                        "--yes",
                        "--acknowledge");

        assertThat(instance(a, "web").config())
                .containsAllEntriesOf(identity)
                .containsEntry("boot.autostart", "true");
        assertOnlyTheStandby(a, original.volume());
        assertThat(original.start().exec("busybox", "cat", "/mnt/volume/note"))
                .contains("failed over");
        assertThat(original.tree()).isEqualTo(tree);
    }

    private void assertOnlyTheStandby(RealCluster cluster, String volume) {
        assertThat(cluster.client("list", "-c", "n", "-f", "csv")).isEqualTo("web");
        var pool = instance(cluster, "web").devices().getOrDefault("data", Map.of()).get("pool");
        assertThat(
                        cluster.client(
                                "query",
                                "/1.0/storage-pools/" + pool + "/volumes/custom?recursion=1"))
                .contains(volume)
                .doesNotContain("replaced", "incoming", "pileus-backup");
        assertThat(archives).isEmptyDirectory();
    }

    private DataWorkload prepare(RealCluster a, RealCluster b, String pool) throws IOException {
        clusters().connect("a", a);
        clusters().connect("b", b);
        var workload = DataWorkload.of(a, "web").create(pool);
        a.client("config", "set", "web", "boot.autostart=true");
        return workload;
    }

    private void prepareStopped(RealCluster a, RealCluster b) throws IOException {
        clusters().connect("a", a);
        clusters().connect("b", b);
        a.client("init", RealCluster.IMAGE, "web");
        a.client("storage", "volume", "create", "default", "data");
        a.client("storage", "volume", "attach", "default", "data", "web", "data", "/mnt");
        write(a, "web/note", "first");
    }

    private static String incoming(RealCluster cluster) {
        return cluster.client("list", "pileus-incoming-", "-c", "n", "-f", "csv");
    }

    private static String kept(RealCluster cluster) {
        return cluster.client("list", "web-replaced-", "-c", "n", "-f", "csv");
    }

    private void write(RealCluster cluster, String path, String text) {
        cluster.client("file", "push", file(text), path);
    }

    private static String read(RealCluster cluster, String path) {
        // Incus may refuse the first file access after a rename, while its former helper ends.
        return await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(() -> cluster.client("file", "pull", path, "-").strip(), Objects::nonNull);
    }

    private String file(String text) {
        try {
            return Files.writeString(home.resolve("note"), text).toString();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private FaultyTransfer faulty() {
        return new FaultyTransfer(home, archives);
    }

    private String copy(int status, String... options) {
        return clusters().copy(status, "web", options);
    }

    private SavedClusters clusters() {
        return new SavedClusters(home, archives);
    }
}
