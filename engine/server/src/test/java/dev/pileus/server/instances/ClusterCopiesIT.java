package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Copies between a standalone server and its remote `far`: a cluster of ours, or a stock server.
@RealPileus
@RealContainers
class ClusterCopiesIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String ADVICE = "use export and import";

    @TempDir Path folder;
    private LoneServer near;

    @BeforeEach
    void startServer() throws IOException {
        near = LoneServer.start(folder);
        near.member.address();
        near.incus("create", "busybox", "c1");
        near.incus("storage", "volume", "create", "default", "v1");
    }

    @AfterEach
    void stopServer() {
        near.close();
    }

    @Test
    void reachesEveryMemberAndLeavesNothingOnOneThatDies() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(2))) {
            near.incus("remote", "add", "far", cluster.issueTrustToken("near"));
            var guests = new Guests(cluster);
            for (var member : List.of("m1", "m2")) {
                near.incus("copy", "c1", "far:on-" + member, "--target", member, "--mode", "push");
                assertThat(guests.location("on-" + member)).isEqualTo(member);
                Files.writeString(near.rootfs("c1").resolve("note"), member);
                near.incus("copy", "c1", "far:on-" + member, "--refresh", "--mode", "relay");
                near.incus("move", "far:on-" + member, "local:");
                assertThat(near.rootfs("on-" + member).resolve("note")).hasContent(member);
            }

            near.incus(
                    "storage",
                    "volume",
                    "copy",
                    "default/v1",
                    "far:default/v1",
                    "--destination-target",
                    "m2");
            Files.writeString(volume(cluster, "m2").resolve("note"), "text");
            cluster.client("storage", "volume", "snapshot", "create", "default", "v1", "first");
            cluster.client(
                    "storage",
                    "volume",
                    "move",
                    "default/v1",
                    "default/v1",
                    "--target",
                    "m2",
                    "--destination-target",
                    "m1");
            assertThat(volume(cluster, "m1").resolve("note")).hasContent("text");
            assertThat(volume(cluster, "m2")).doesNotExist();
            assertThat(cluster.client("storage", "volume", "snapshot", "list", "default", "v1"))
                    .contains("first");

            killHalfWay(cluster);
        }
    }

    private void killHalfWay(PileusCluster cluster) throws IOException {
        Files.writeString(near.rootfs("c1").resolve("big"), "x".repeat(16 << 20));
        var files = Guests.census(near.rootfs("c1"));
        var stateDir = cluster.member("m2").stateDir();
        try (var proxy = new MeteredProxy(near.member.address(), 4 << 20)) {
            var body = CopyCalls.creation("c1", CopyCalls.offer(near, "c1", proxy.address()));
            cluster.client("query", "-X", "POST", "-d", body, "/1.0/instances?target=m2");
            await().atMost(TIMEOUT).until(proxy::isHolding);
            assertThat(CopyCalls.containers(stateDir)).isNotEmpty();
            cluster.killDaemon("m2");
        }
        cluster.startDaemon("m2");

        await().atMost(TIMEOUT).until(() -> CopyCalls.containers(stateDir).isEmpty());
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> cluster.client("list", "-f", "csv").isEmpty());
        assertThat(Guests.census(near.rootfs("c1"))).isEqualTo(files);
    }

    @Test
    @RealBtrfs
    void refreshesOnBtrfsWithinTheQuota() throws IOException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            near.incus("remote", "add", "far", cluster.issueTrustToken("near"));
            cluster.client("storage", "create", "cow", "btrfs", "size=1GiB");

            var note =
                    near.member.stateDir().resolve("storage-pools/default/custom/default_v1/note");
            for (var name : List.of("first", "second")) {
                Files.writeString(near.rootfs("c1").resolve("note"), name);
                Files.writeString(note, name);
                near.incus("snapshot", "create", "c1", name);
                near.incus("copy", "c1", "far:", "--refresh", "--storage", "cow");
                near.incus("storage", "volume", "copy", "default/v1", "far:cow/v1", "--refresh");
            }
            cluster.client("storage", "volume", "set", "cow", "v1", "size=8MiB");
            Files.writeString(note, "x".repeat(32 << 20));
            near.refuses(
                    "quota", "storage", "volume", "copy", "default/v1", "far:cow/v1", "--refresh");

            cluster.client("storage", "volume", "unset", "cow", "v1", "size");
            near.incus("storage", "volume", "copy", "far:cow/v1", "local:default/back");
            assertThat(note.resolveSibling("../default_back/note")).hasContent("second");
            cluster.client("start", "c1");
            near.incus("copy", "far:c1", "local:back", "--stateless", "--storage", "default");
            assertThat(near.rootfs("back").resolve("note")).hasContent("second");
            near.incus("snapshot", "restore", "back", "first");
            assertThat(near.rootfs("back").resolve("note")).hasContent("first");
        }
    }

    @Test
    void removesACancelledCopy() throws IOException {
        Files.writeString(near.rootfs("c1").resolve("big"), "x".repeat(16 << 20));
        try (var proxy = new MeteredProxy(near.member.address(), 4 << 20)) {
            var body = CopyCalls.creation("c2", CopyCalls.offer(near, "c1", proxy.address()));
            var operation =
                    CopyCalls.read(near.incus("query", "-X", "POST", "-d", body, "/1.0/instances"));
            await().atMost(TIMEOUT).until(proxy::isHolding);

            near.incus("operation", "delete", operation.path("id").stringValue());

            await().atMost(TIMEOUT)
                    .until(() ->
                            !near.incus("operation", "list")
                                    .matches("(?s).*(RUNNING|CANCELLING).*"));
        }
        assertThat(near.incus("list", "-f", "csv", "-c", "n")).isEqualTo("c1");
        assertThat(CopyCalls.containers(near.member.stateDir())).containsExactly("c1");
    }

    @Test
    @RealIncus
    void refusesIncusInBothDirections() {
        try (var incus = IncusCluster.start(ClusterOptions.size(1))) {
            near.incus("remote", "add", "far", incus.issueTrustToken("near"));
            populate(incus);
            for (var mode : List.of("pull", "push", "relay")) {
                near.refuses(ADVICE, "move", "c1", "far:new", "--mode", mode);
                near.refuses(ADVICE, "move", "far:theirs", "local:new", "--mode", mode);
                near.refuses(
                        ADVICE,
                        "storage",
                        "volume",
                        "move",
                        "default/v1",
                        "far:default/new",
                        "--mode",
                        mode);
                near.refuses(
                        ADVICE,
                        "storage",
                        "volume",
                        "move",
                        "far:default/v2",
                        "local:default/new",
                        "--mode",
                        mode);
            }
            near.refuses(ADVICE, "copy", "c1", "far:theirs", "--refresh");
            assertUnchanged(incus);
        }
    }

    private static void populate(RealCluster far) {
        far.client("init", RealCluster.IMAGE, "theirs");
        far.client(
                "query",
                "--wait",
                "-X",
                "POST",
                "-d",
                "{\"name\": \"kept\"}",
                "/1.0/instances/theirs/snapshots");
        far.client("storage", "volume", "create", "default", "v2");
    }

    @Test
    @RealLxd
    void refusesLxdBeforeItsRefreshDeletesSnapshots() {
        try (var lxd = LxdCluster.start(ClusterOptions.size(1))) {
            near.lxc("remote", "add", "far", lxd.issueTrustToken("near"));
            populate(lxd);
            assertThat(near.home().lxc("copy", "c1", "far:new", "--mode", "push").run().errors())
                    .contains(ADVICE);
            assertThat(near.home().lxc("move", "far:theirs", "local:new").run().errors())
                    .contains(ADVICE);
            assertThat(near.home().lxc("copy", "c1", "far:theirs", "--refresh").run().errors())
                    .containsAnyOf(ADVICE, "cannot parse");
            assertUnchanged(lxd);
        }
    }

    private void assertUnchanged(RealCluster far) {
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(far.client("list", "-f", "csv", "-c", "nS"))
                                .isEqualTo("theirs,1"));
        assertThat(far.client("storage", "volume", "list", "default"))
                .contains("v2")
                .doesNotContain("new");
        assertThat(near.incus("list", "-f", "csv", "-c", "n")).isEqualTo("c1");
        assertThat(near.incus("storage", "volume", "list", "default"))
                .contains("v1")
                .doesNotContain("new");
    }

    private static Path volume(PileusCluster cluster, String member) {
        return cluster.member(member).stateDir().resolve("storage-pools/default/custom/default_v1");
    }
}
