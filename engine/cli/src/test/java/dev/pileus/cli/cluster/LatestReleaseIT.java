package dev.pileus.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.cli.AdminTool;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.client.ThisProgram;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.RealPreviousRelease;
import dev.pileus.testkit.Slow;
import org.junit.jupiter.api.Test;

/// The upgrade that every CI run makes: [Slow] puts it into each part, and spares the default run
/// the build of the release.
@Slow
@RealPileus
@RealContainers
@RealPreviousRelease
class LatestReleaseIT {
    @Test
    void aServiceKeepsWritingThroughTheUpgradeAndKeepsItsData() {
        try (var cluster = PileusCluster.startLatestRelease(ClusterOptions.size(1))) {
            var workload = DataWorkload.of(cluster, "db").create("default").startWriting();
            var tree = workload.tree();
            assertThat(version(cluster)).isEqualTo("0.6.0+3ba9aa05");

            cluster.upgrade("m1");

            var ready =
                    AdminTool.run(cluster.member("m1").stateDir(), "", "waitready", "-t", "180");
            assertThat(ready.code()).as(ready.errors()).isZero();
            assertThat(version(cluster)).isEqualTo(ThisProgram.VERSION);
            workload.awaitWrite();
            cluster.incus("restart", "db", "--force");
            assertThat(workload.integrity()).isEqualTo("ok");
            assertThat(workload.moment()).matches(DataWorkload.Moment::isOne);
            assertThat(workload.tree()).isEqualTo(tree);

            cluster.incus("stop", "db", "--force");
            cluster.incus("snapshot", "restore", "db", DataWorkload.SNAPSHOT);
            assertThat(workload.start().moment().database()).isZero();
            assertThat(workload.tree()).isEqualTo(tree);
        }
    }

    private static String version(PileusCluster cluster) {
        try (var client = ServerClient.open(ClientSettings.unix(cluster.socket("m1")))) {
            return client.server().get().environment().serverVersion();
        }
    }
}
