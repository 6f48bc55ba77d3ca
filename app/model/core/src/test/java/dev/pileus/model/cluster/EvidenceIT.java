package dev.pileus.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Real servers give the evidence that verdicts rest on.
class EvidenceIT {
    private static final Duration NOTICED = Duration.ofSeconds(90);

    private static LiveCluster watch(ServerApi server) throws InterruptedException {
        var live =
                LiveCluster.open(
                        new ClientSource(server), Intervals.standard(), InstantSource.system());
        assertThat(live.awaitFirst(NOTICED)).isTrue();
        return live;
    }

    abstract static class Contract {
        private final RealCluster cluster;

        Contract(RealCluster cluster) {
            this.cluster = cluster;
        }

        @Test
        void aClientThatIsLimitedToProjectsGetsNoYes() throws InterruptedException {
            try (var admin = Peers.overSocket(cluster, "m1");
                    var limited =
                            Peers.overHttps(
                                    cluster, "m1", "--restricted", "--projects", "default");
                    var whole = watch(admin);
                    var partial = watch(limited)) {
                assertThat(whole.image().isRestricted()).isFalse();
                assertThat(partial.image().isRestricted()).isTrue();
                assertThat(MemberVerdict.of(partial.image(), "m2").answer())
                        .isEqualTo(MemberVerdict.Answer.UNKNOWN);
                assertThat(Quorum.of(partial.image()).holds()).isTrue();
            }
        }
    }

    @Nested
    @RealIncus
    class OnIncus extends Contract {
        OnIncus(IncusCluster cluster) {
            super(cluster);
        }
    }

    @Nested
    @RealIncus6
    class OnIncus6 extends Contract {
        OnIncus6(Incus6Cluster cluster) {
            super(cluster);
        }
    }

    @Nested
    @RealLxd
    class OnLxd extends Contract {
        OnLxd(LxdCluster cluster) {
            super(cluster);
        }
    }

    @Nested
    @RealPileus
    class OnPileus extends Contract {
        OnPileus(PileusCluster cluster) {
            super(cluster);
        }
    }

    @Test
    @RealLxd
    void noticesThatAnEvacuatedMemberHangsAndComesBack(
            @OwnCluster({"m1", "m2", "m3"}) LxdCluster cluster) throws Exception {
        var confirmed = cluster.hasExtension("clustering_evacuation_force") ? "--yes" : "--force";
        cluster.client("cluster", "evacuate", "m3", confirmed);
        try (var server = Peers.overSocket(cluster, "m1");
                var live = watch(server)) {
            assertThat(live.awaitImage(image -> Quorum.of(image).survives() == 1, NOTICED))
                    .isTrue();
            try (var _ = cluster.pause("m3")) {
                assertThat(
                                live.awaitImage(
                                        image -> image.member("m3").orElseThrow().isSilent(),
                                        NOTICED))
                        .isTrue();
                assertThat(live.image().member("m3").orElseThrow().condition())
                        .isEqualTo(MemberStatus.EVACUATED);
            }
            assertThat(live.awaitImage(image -> Quorum.of(image).survives() == 1, NOTICED))
                    .isTrue();
        }
    }

    @Test
    @RealIncus
    void asksMembersDirectlyWhoLeadsAndWhetherTheyRun(@OwnCluster IncusCluster cluster)
            throws Exception {
        try (var server = Peers.overHttps(cluster, "m1");
                var live = watch(server)) {
            var leader = live.image().leader().orElseThrow().name();
            assertThat(
                            new ClientSource(server)
                                    .leaderNamedBy(cluster.clusterMember("m3"), "gone", NOTICED))
                    .contains(leader);

            List.of("m2", "m3").forEach(cluster::killDaemon);
            assertThat(
                            live.awaitImage(
                                    image ->
                                            Quorum.of(image).state() == Quorum.State.LOST
                                                    && image.members().stream()
                                                                    .filter(MemberImage::answers)
                                                                    .count()
                                                            == 1,
                                    NOTICED))
                    .isTrue();
        }
    }
}
