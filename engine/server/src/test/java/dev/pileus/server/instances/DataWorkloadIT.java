package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The workload of the data tests runs on each server, and its checks notice damage.
class DataWorkloadIT {
    private static final ClusterOptions ALONE = ClusterOptions.size(1);

    @Test
    @RealIncus
    void noticesEachKindOfDamage() {
        try (var cluster = IncusCluster.start(ALONE)) {
            var workload = assertWorks(cluster, "default");

            for (var damage :
                    List.of(
                            "cp -p linked copy; mv copy linked.twin; touch -r linked .",
                            "printf x | dd of=holes bs=1 seek=99999 conv=notrunc; touch -r linked holes",
                            "chown 7 linked",
                            "setfattr -x system.posix_acl_access acl",
                            "setfattr -x security.capability capable",
                            "cd ../../mnt/volume/tree; setfattr -x user.note attributed")) {
                var before = workload.tree();
                workload.shell("cd srv/tree; " + damage);
                assertThat(workload.tree()).as(damage).isNotEqualTo(before);
            }

            workload.shell("touch srv/data/inbox0/token-0");
            assertThat(workload.moment().isOne()).isFalse();
            workload.shell("rm srv/data/inbox0/token-0; echo 0 > mnt/volume/counter");
            assertThat(workload.moment().isOne()).isFalse();

            workload.corruptDatabase();
            assertThat(workload.integrity()).isNotEqualTo("ok");
            assertThatThrownBy(() -> workload.exec(DataWorkload.PROGRAM, "check"))
                    .hasMessageContaining("ended with 1");
        }
    }

    @Test
    @RealIncus
    @RealBtrfs
    void runsOnBtrfs() {
        try (var cluster = IncusCluster.start(ALONE)) {
            cluster.client("storage", "create", "cow", "btrfs", "size=1GiB", "--target", "m1");
            cluster.client("storage", "create", "cow", "btrfs");
            assertWorks(cluster, "cow");
        }
    }

    @Test
    @RealLxd
    void runsOnLxd() {
        try (var cluster = LxdCluster.start(ALONE)) {
            assertWorks(cluster, "default");
        }
    }

    @Test
    @RealPileus
    @RealContainers
    void runsOnTheEngine() {
        try (var cluster = PileusCluster.start(ALONE)) {
            assertWorks(cluster, "default");
        }
    }

    private static DataWorkload assertWorks(RealCluster cluster, String pool) {
        var workload = DataWorkload.of(cluster, "db").create(pool).startWriting();
        var tree = workload.tree();
        for (var part : List.of("root", "volume")) {
            assertThat(tree)
                    .contains(part + " linked f 644 0:0 7 2  1700000000.0000000000")
                    .contains(part + " owned f 6750 1001:1002 6 1  1700000000.0000000000")
                    .contains(part + " # file: ntacl security.NTACL=0x0400ff00")
                    .anyMatch(line -> line.startsWith(part + " # file: acl system.posix_acl"))
                    .anyMatch(line -> line.startsWith(part + " # file: capable security.cap"));
        }

        cluster.client("restart", "--force", "db");
        var interrupted = workload.moment();
        assertThat(interrupted).matches(DataWorkload.Moment::isOne);
        assertThatThrownBy(workload::awaitWrite).hasMessageContaining("No writer");

        workload.startWriting().stopWriting();
        assertThat(workload.integrity()).isEqualTo("ok");
        assertThat(workload.moment())
                .matches(DataWorkload.Moment::isOne)
                .matches(moment -> moment.database() > interrupted.database());
        assertThat(workload.tree()).isEqualTo(tree);
        return workload;
    }
}
