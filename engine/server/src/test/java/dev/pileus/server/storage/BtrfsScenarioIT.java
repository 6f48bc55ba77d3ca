package dev.pileus.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

@RealBtrfs
class BtrfsScenarioIT extends StorageScenario {
    @Override
    String driver() {
        return "btrfs";
    }

    @Override
    Set<PoolFeature> features() {
        return Set.of(PoolFeature.INSTANCES, PoolFeature.COPY_ON_WRITE, PoolFeature.QUOTAS);
    }

    @Override
    List<String> memberKeys(PeerMember member) {
        return List.of("size=1GiB");
    }

    @Override
    List<String> globalKeys() {
        return List.of("btrfs.mount_options=noatime,user_subvol_rm_allowed");
    }

    @Override
    void whileInUse(PileusCluster cluster) {
        grows(cluster);
        comesBackAfterAPowerFailure(cluster);
        movesAndImportsAFullRootDisk(cluster);
        clonesAnImageUntilItIsDeleted(cluster);
    }

    private static void grows(PileusCluster cluster) {
        cluster.incus("storage", "set", POOL, "size=2GiB", "--target", "m2");
        assertThat(cluster.incus("storage", "info", POOL, "--target", "m2"))
                .contains("total space: 2.00GiB");
    }

    private static void comesBackAfterAPowerFailure(PileusCluster cluster) {
        cluster.powerOff("m2");
        cluster.inside("m2", "umount", pool(cluster, "m2").toString()).output();
        cluster.reconnect("m2");
        cluster.startDaemon("m2");
        cluster.awaitOnline();

        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(
                                        cluster.incus(
                                                "exec",
                                                "c1",
                                                "--",
                                                "cat",
                                                "/root/note",
                                                "/data/note"))
                                .isEqualTo("exported\nexported"));
    }

    private static void movesAndImportsAFullRootDisk(PileusCluster cluster) {
        cluster.incus("config", "device", "remove", "c1", "data");
        var digest =
                cluster.incus(
                        "exec",
                        "c1",
                        "--",
                        "sh",
                        "-c",
                        "dd if=/dev/urandom of=/root/big bs=1M count=200; md5sum /root/big");
        var archive = cluster.root().resolve("full.tar").toString();
        cluster.incus("stop", "c1");

        cluster.incus("move", "c1", "--target", "m3");
        cluster.incus("export", "c1", archive, "--compression", "none", "-q");
        cluster.incus("import", archive, "full", "-q");

        for (var instance : List.of("c1", "full")) {
            cluster.incus("start", instance);
            assertThat(cluster.incus("exec", instance, "--", "sh", "-c", "md5sum /root/big"))
                    .isEqualTo(digest);
        }
        startsJustBeyondItsSize(cluster);
        cluster.incus("delete", "--force", "full");
    }

    private static void startsJustBeyondItsSize(PileusCluster cluster) {
        long size = rootDisk(cluster).used() - (256 << 10);
        cluster.incus("config", "device", "set", "full", "root", "size=" + size);

        cluster.incus("restart", "--force", "full");

        assertThat(rootDisk(cluster).limit()).isEqualTo(size);
    }

    private record Quota(long used, long limit) {}

    private static Quota rootDisk(PileusCluster cluster) {
        var member = cluster.incus("list", "full", "--columns=L", "--format=csv");
        var disk = pool(cluster, member).resolve("containers/full").toString();
        var table =
                cluster.inside(member, "btrfs", "qgroup", "show", "-rf", "--raw", "--sync", disk)
                        .output();
        var row = table.lines().toList().getLast().split(" +", -1);
        return new Quota(Long.parseLong(row[1]), Long.parseLong(row[3]));
    }

    private static void clonesAnImageUntilItIsDeleted(PileusCluster cluster) {
        var images = pool(cluster, "m1").resolve("images");
        assertThat(images).isNotEmptyDirectory();
        cluster.launch("clone", "m1", "-s", POOL);

        cluster.incus("image", "delete", RealCluster.IMAGE);

        await().atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(images).isEmptyDirectory());
        assertThat(cluster.incus("exec", "clone", "--", "hostname")).isEqualTo("clone");
        cluster.incus("delete", "--force", "clone");
        // the pool is then deleted with an unpacked image in it
        cluster.incus(
                "image",
                "import",
                cluster.root().resolve("busybox.tar").toString(),
                "--alias",
                RealCluster.IMAGE);
        cluster.incus("init", RealCluster.IMAGE, "last", "-s", POOL, "--target", "m3");
        cluster.incus("delete", "last");
    }

    private static Path pool(PileusCluster cluster, String member) {
        return cluster.member(member).stateDir().resolve("storage-pools/" + POOL);
    }
}
