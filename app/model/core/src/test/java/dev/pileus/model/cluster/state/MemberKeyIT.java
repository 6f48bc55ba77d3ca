package dev.pileus.model.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Peers;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealPileus;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Every key that a real server lists as a member's own has a decision. LXD 5.0 lists no keys.
class MemberKeyIT {
    @Test
    @RealIncus
    void decidesEachKeyOfIncus7() {
        check(IncusCluster.start(ClusterOptions.size(1)));
    }

    @Test
    @RealIncus6
    void decidesEachKeyOfIncus6() {
        check(Incus6Cluster.start(ClusterOptions.size(1)));
    }

    @Test
    @RealPileus
    void decidesEachKeyOfTheEngine() {
        check(PileusCluster.start(ClusterOptions.size(1)));
    }

    private static void check(RealCluster cluster) {
        try (cluster;
                var client = Peers.overSocket(cluster, "m1")) {
            var server = client.server().get();
            var own = new TreeSet<String>();
            for (var entity : client.server().configKeys(server).configs().entrySet()) {
                entity.getValue().values().stream()
                        .flatMap(group -> group.keys().stream())
                        .flatMap(keys -> keys.entrySet().stream())
                        .filter(key ->
                                entity.getKey().equals("cluster")
                                        || key.getValue().scope().equals("local"))
                        .forEach(key -> own.add(key.getKey()));
            }

            assertThat(own)
                    .contains("core.metrics_address")
                    .filteredOn(key -> MemberKey.of(key).isEmpty())
                    .isEmpty();
            assertThat(MemberConfigs.own(server.config())).containsKey("cluster.https_address");
        }
    }
}
