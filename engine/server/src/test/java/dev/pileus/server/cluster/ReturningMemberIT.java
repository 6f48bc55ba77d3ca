package dev.pileus.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealPileus;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Whoever was away finds its way back, also when everything has changed meanwhile.
@RealPileus
class ReturningMemberIT {
    private static final int ATTEMPTS = 12;

    /// It knows neither its certificate nor its address: they are in the database, which only the
    /// leader could bring it.
    @Test
    void letsInALeaderThatJoinedWhileItWasAway() {
        var options =
                ClusterOptions.size(3).offlineThreshold(ClusterOptions.SHORTEST_OFFLINE_THRESHOLD);
        try (var cluster = PileusCluster.start(options)) {
            cluster.stopDaemon("m3");
            new Joins(cluster, cluster.startNewcomer("n1")).join();
            cluster.awaitStatus("m3", MemberStatus.OFFLINE);
            lead(cluster, "n1");

            cluster.startDaemon("m3");
            cluster.awaitStatus("m3", MemberStatus.ONLINE);
            assertThat(cluster.clientAt("m3", "cluster", "list", "-f", "csv")).contains("n1,");
            assertThat(cluster.clientAt("m3", "config", "set", "user.back=yes")).isEmpty();
        }
    }

    @Test
    void isOnlineEverywhereAsSoonAsItHasStarted(PileusCluster cluster) {
        var member = cluster.clusterMember("m3").isLeader() ? "m2" : "m3";
        cluster.killDaemon(member);
        cluster.awaitStatus(member, MemberStatus.OFFLINE);

        cluster.startDaemon(member);
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() ->
                        assertThat(cluster.root().resolve(member + ".out"))
                                .content()
                                .contains("Announced its start to 2 of 2"));

        assertThat(cluster.members())
                .allSatisfy(other ->
                        assertThat(cluster.clientAt(other.name(), "cluster", "show", member))
                                .contains("status: Online"));
    }

    /// Members that stop hand their leadership to any other.
    private static void lead(PileusCluster cluster, String wanted) {
        for (var attempt = 0; attempt < ATTEMPTS; attempt++) {
            var leader =
                    cluster.clusterMembers().stream()
                            .filter(member -> member.roles().contains("database-leader"))
                            .map(ClusterMember::serverName)
                            .findFirst();
            if (leader.equals(Optional.of(wanted))) {
                return;
            }
            leader.ifPresent(member -> {
                cluster.stopDaemon(member);
                cluster.startDaemon(member);
                cluster.awaitStatus(member, MemberStatus.ONLINE);
            });
        }
        throw new AssertionError(wanted + " never leads");
    }
}
