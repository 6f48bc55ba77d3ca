package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A service and its data leave LXD through a backup, or join it.
@RealLxd
@RealIncus
class LeavingLxdIT {
    private static final ClusterOptions ALONE = ClusterOptions.size(1);

    @TempDir Path directory;

    @Test
    @RealPileus
    @RealContainers
    void aBackupOfLxdRunsOnIncusAndOnOurEngine() {
        List<String> tree;
        try (var lxd = LxdCluster.start(ALONE)) {
            tree = backUp(lxd, secureBootOff(lxd));
        }
        try (var incus = IncusCluster.start(ALONE)) {
            assertRestored(incus, tree, secureBootOff(incus));
        }
        try (var engine = PileusCluster.start(ALONE)) {
            assertRestored(engine, tree, "");
        }
    }

    @Test
    void aBackupOfIncusRunsOnLxd() {
        List<String> tree;
        try (var incus = IncusCluster.start(ALONE)) {
            tree = backUp(incus, secureBootOff(incus));
        }
        try (var lxd = LxdCluster.start(ALONE)) {
            assertRestored(lxd, tree, secureBootOff(lxd));
        }
    }

    private static String secureBootOff(RealCluster cluster) {
        return cluster.hasExtension("instance_boot_mode")
                ? "boot.mode=uefi-nosecureboot"
                : "security.secureboot=false";
    }

    private List<String> backUp(RealCluster cluster, String firmware) {
        var site = new RestoreSite(cluster, "m1", directory);
        site.client("profile create machines\nprofile set machines " + firmware);
        var db = DataWorkload.of(cluster, "db").create("default").startWriting();
        // The `dir` pools of our engine refuse a size, also that of a snapshot.
        site.client(
                """
                config device unset db root size
                storage volume unset default db-data size --target m1
                query --wait -X DELETE /1.0/instances/db/snapshots/snap0
                query --wait -X POST -d {"name":"snap0"} /1.0/instances/db/snapshots
                """);
        var tree = db.tree();
        db.stopWriting();
        site.backUp("");
        return tree;
    }

    private void assertRestored(RealCluster cluster, List<String> tree, String firmware) {
        var site = new RestoreSite(cluster, "m1", directory);
        var output = site.restore(0, "--yes --start");
        assertThat(output).contains("Restored 2 archives");
        var db = DataWorkload.of(cluster, "db");
        assertThat(db.integrity()).isEqualTo("ok");
        assertThat(db.moment().isOne()).isTrue();
        // LXD exports no ACLs of a root disk whose owners it has shifted, and the plan says so.
        Predicate<String> promised =
                line ->
                        !(output.contains("The ACLs on these root disks")
                                && line.matches("root .*system.posix_acl.*"));
        assertThat(db.tree())
                .filteredOn(promised)
                .containsExactlyInAnyOrderElementsOf(tree.stream().filter(promised).toList());
        for (var owner : List.of("instances/db", "storage-pools/default/volumes/custom/db-data")) {
            assertThat(site.query(owner + "/snapshots").toString()).contains(DataWorkload.SNAPSHOT);
        }
        if (!firmware.isEmpty()) {
            var setting = firmware.split("=", 2);
            assertThat(site.client("profile get machines " + setting[0])).isEqualTo(setting[1]);
        }
    }
}
