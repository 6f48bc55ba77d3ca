package dev.pileus.command;

import static dev.pileus.command.SavedClusters.instance;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.transfer.TransferOptions.Kind;
import dev.pileus.model.transfer.TransferOptions.Mode;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.DefaultRun;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Moves the data workload `web` from the real cluster `a` to `b`.
@Timeout(600)
@RealIncus
class ClusterMoveIT {
    private static final ClusterOptions ONE = ClusterOptions.size(1);

    @TempDir private Path home;
    @TempDir private Path archives;

    @Test
    @DefaultRun
    void movesAnEqualTreeWithItsVolume() throws Exception {
        try (var a = IncusCluster.start(ONE);
                var b = IncusCluster.start(ONE)) {
            checkMove(prepare(a, b), b);
        }
    }

    @Test
    @RealBtrfs
    void movesAnEqualTreeDirectlyBetweenBtrfsPools() throws Exception {
        try (var a = IncusCluster.start(ONE);
                var b = IncusCluster.start(ONE)) {
            for (var cluster : List.of(a, b)) {
                cluster.client("storage", "create", "cow", "btrfs", "size=1GiB", "--target=m1");
                cluster.client("storage", "create", "cow", "btrfs");
            }
            var tree = prepare(a, b, "cow").tree();
            assertThat(move(0)).contains(": Pull", "Moved a:web to b:web.");
            assertThat(DataWorkload.of(b, "web").tree()).isEqualTo(tree);
        }
    }

    @Test
    @RealPileus
    void movesAnEqualTreeToTheEngine() throws Exception {
        try (var a = IncusCluster.start(ONE);
                var b = PileusCluster.start(ONE)) {
            var original = prepare(a, b);
            // The engine's dir pools have no quotas.
            a.client("config", "device", "unset", "web", "root", "size");
            a.client("storage", "volume", "unset", "default", "web-data", "size");
            a.client("snapshot", "delete", "web", DataWorkload.SNAPSHOT);
            a.client("snapshot", "create", "web", DataWorkload.SNAPSHOT);
            checkMove(original, b);
        }
    }

    @Test
    @RealLxd
    void keepsTheOriginalWhoseAclsLxdDoesNotExport() throws Exception {
        var shifting = ONE.environment(Map.of("LXD_IDMAPPED_MOUNTS_DISABLE", "true"));
        try (var a = LxdCluster.start(shifting);
                var b = LxdCluster.start(ONE)) {
            prepare(a, b);
            assertThat(clusters().copy(4, "web")).contains("may lack ACLs");
            assertThat(move(1)).contains("LXD leaves the ACLs out", "b:web has taken over");
            assertHeld(a);
            assertThat(instance(b, "web").isRunning()).isTrue();
            assertThat(volumes(a)).contains("web-data");
        }
    }

    @Test
    void keepsTheOriginalIfAFileDiffersOrIsWrittenLater() throws Exception {
        try (var a = IncusCluster.start(ONE);
                var b = IncusCluster.start(ONE)) {
            prepare(a, b);
            var planted = Files.writeString(home.resolve("planted"), "OWNED\n").toString();
            assertThat(
                            faulty(
                                    "Verify",
                                    () -> b.client("file", "push", planted, "web/srv/tree/owned")))
                    .contains(
                            "differ from those of a:web: container/rootfs/srv/tree/owned (content")
                    .contains("stopped, without autostart", "b:default/web-data may remain");
            assertHeld(a);
            assertHeld(b);

            b.client("delete", "web");
            assertThat(move(4)).contains("already has a volume default/web-data");
            b.client("storage", "volume", "delete", "default", "web-data");
            assertThat(move(1, "--mode=push"))
                    .contains("may split hard links", "(hard links", "ACLs or extended attributes");
            assertHeld(a);
            assertHeld(b);

            b.client("delete", "web");
            b.client("storage", "volume", "delete", "default", "web-data");
            assertThat(
                            faulty(
                                    "Delete",
                                    () ->
                                            a.client(
                                                    "storage",
                                                    "volume",
                                                    "file",
                                                    "push",
                                                    planted,
                                                    "default",
                                                    "web-data/late")))
                    .contains(
                            "default/web-data was written to", "volume/late (added)", "taken over");
            assertHeld(a);
            assertThat(volumes(a)).contains("web-data");
            assertThat(instance(b, "web").config()).containsEntry("boot.autostart", "true");
        }
    }

    @Test
    void keepsAVolumeThatIsBackedUpDuringTheMove() throws Exception {
        try (var a = IncusCluster.start(ONE);
                var b = IncusCluster.start(ONE)) {
            clusters().connect("a", a);
            clusters().connect("b", b);
            a.client("init", RealCluster.IMAGE, "web");
            a.client("storage", "volume", "create", "default", "data");
            a.client("storage", "volume", "attach", "default", "data", "web", "data", "/mnt");
            var backups = "/1.0/storage-pools/default/volumes/custom/data/backups";
            Runnable backUp =
                    () ->
                            a.client(
                                    "query",
                                    "--wait",
                                    "-X",
                                    "POST",
                                    "-d",
                                    "{\"name\":\"late\"}",
                                    backups);

            assertThat(faulty("Delete", backUp)).contains("changed meanwhile", "taken over");
            assertThat(a.client("query", backups)).contains("late");
        }
    }

    @Test
    void obeysARestrictedProjectAndKeepsASharedVolume() throws Exception {
        try (var a = IncusCluster.start(ONE);
                var b = IncusCluster.start(ONE)) {
            clusters().connect("a", a);
            clusters().connect("b", b);
            for (var name : List.of("web", "other")) {
                a.client("init", RealCluster.IMAGE, name, "-c", "security.privileged=false");
            }
            b.client(
                    "project",
                    "create",
                    "p",
                    "-c",
                    "restricted=true",
                    "-c",
                    "features.images=false");
            b.client(
                    "profile",
                    "device",
                    "add",
                    "default",
                    "root",
                    "disk",
                    "path=/",
                    "pool=default",
                    "--project=p");
            assertThat(clusters().copy(4, "web", "--target-project=p", "--mode=pull"))
                    .contains("may not pull");
            assertThat(
                            clusters()
                                    .copy(
                                            0,
                                            "web",
                                            "--target-project=p",
                                            "--name=spare",
                                            "--refresh",
                                            "--incremental"))
                    .contains(": Push", "Project p on b has other rules: adds restricted")
                    .doesNotContain(": Pull");
            clusters().copy(0, "web", "--target-project=p", "--name=standby");
            assertThat(
                            clusters()
                                    .copy(
                                            4,
                                            "web",
                                            "--target-project=p",
                                            "--name=standby",
                                            "--refresh"))
                    .contains("cannot tell whether files were written");
            clusters()
                    .copy(
                            0,
                            "web",
                            "--target-project=p",
                            "--name=standby",
                            "--refresh",
                            "--acknowledge");
            assertThat(clusters().copy(1, "other", "--target-project=p", "--move", "--acknowledge"))
                    .contains("forbids exports", "has taken over");
            assertThat(instance(a, "other").config()).containsEntry("boot.autostart", "false");

            a.client("storage", "volume", "create", "default", "data");
            a.client(
                    "storage",
                    "volume",
                    "attach-profile",
                    "default",
                    "data",
                    "default",
                    "data",
                    "/mnt");
            assertThat(move(0)).contains("not deleted, since others use it", "profiles/default");
            assertThat(instance(b, "web").devices().get("data")).containsEntry("source", "data");
            assertThat(volumes(a)).contains("data");

            assertThat(clusters().copy(4, "default/data", "--volume"))
                    .contains("already has a volume");
            assertThat(clusters().copy(1, "default/none", "--volume")).contains("default/none");
            assertThat(clusters().copy(2, "default/data", "--volume", "--move"))
                    .contains("can only be copied");
            assertThat(clusters().copy(0, "default/data", "--volume", "--name=alone"))
                    .contains("Copied a:default/data to b:default/alone.");
            assertThat(volumes(b)).contains("custom,data", "custom,alone");
        }
    }

    @Test
    void namesTheRulesThatANetworkOfTheSameNameLacks() throws Exception {
        try (var a = IncusCluster.start(ONE.inNamespaces());
                var b = IncusCluster.start(ONE.inNamespaces())) {
            for (var cluster : List.of(a, b)) {
                cluster.client(
                        "network",
                        "create",
                        "br",
                        "ipv4.address=10.77.0.1/24",
                        "ipv6.address=none");
                cluster.client("network", "acl", "create", "guard");
            }
            clusters().connect("a", a);
            clusters().connect("b", b);
            a.client(
                    "network",
                    "acl",
                    "rule",
                    "add",
                    "guard",
                    "ingress",
                    "action=drop",
                    "protocol=udp");
            a.client("network", "set", "br", "security.acls=guard");
            a.client(
                    "network", "forward", "create", "br", "192.0.2.1", "target_address=10.77.0.50");
            a.client("init", RealCluster.IMAGE, "web", "--network=br");
            a.client("config", "device", "set", "web", "eth0", "ipv4.address=10.77.0.50");
            assertThat(clusters().copy(0, "web", "--move", "--dry-run"))
                    .contains(
                            "Network br on b is not like the present one: lacks security.acls.",
                            "guard differs on b, or is missing: lacks ingress.",
                            "will stay behind: 192.0.2.1.")
                    .doesNotContain("could not be read");
        }
    }

    private void checkMove(DataWorkload original, RealCluster b) {
        var a = original.cluster();
        var tree = original.startWriting().tree();
        assertThat(String.join("\n", tree)).contains("security.NTACL");

        assertThat(move(0)).contains("Volume default/web-data will move", "Moved a:web to b:web.");

        var moved = DataWorkload.of(b, "web");
        assertThat(moved.tree()).isEqualTo(tree);
        assertThat(moved.integrity()).isEqualTo("ok");
        assertThat(moved.moment().isOne()).isTrue();
        assertThat(instance(b, "web").config())
                .containsEntry("boot.autostart", "true")
                .doesNotContainKey("user.pileus.autostart");
        assertThat(a.client("list", "--format=csv")).isBlank();
        assertThat(volumes(a)).doesNotContain("web-data");
        assertThat(archives).isEmptyDirectory();
    }

    private DataWorkload prepare(RealCluster a, RealCluster b) throws IOException {
        return prepare(a, b, "default");
    }

    private DataWorkload prepare(RealCluster a, RealCluster b, String pool) throws IOException {
        clusters().connect("a", a);
        clusters().connect("b", b);
        var workload = DataWorkload.of(a, "web").create(pool);
        a.client("config", "set", "web", "boot.autostart=true");
        SavedClusters.awaitBoot(a);
        return workload;
    }

    private static void assertHeld(RealCluster cluster) {
        var instance = instance(cluster, "web");
        assertThat(instance.isUp()).isFalse();
        assertThat(instance.config()).containsEntry("boot.autostart", "false");
    }

    private static String volumes(RealCluster cluster) {
        return cluster.client("storage", "volume", "list", "default", "--format=csv");
    }

    private String faulty(String step, Runnable fault) throws Exception {
        return new FaultyTransfer(home, archives).run(Kind.MOVE, Mode.AUTO, step, _ -> fault.run());
    }

    private String move(int status) {
        return move(status, "--mode=auto");
    }

    private String move(int status, String mode) {
        return clusters().copy(status, "web", "--move", "--acknowledge", mode);
    }

    private SavedClusters clusters() {
        return new SavedClusters(home, archives);
    }
}
