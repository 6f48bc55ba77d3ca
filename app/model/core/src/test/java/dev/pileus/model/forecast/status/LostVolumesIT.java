package dev.pileus.model.forecast.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class LostVolumesIT {
    @Nested
    @RealIncus
    class OnIncus {
        @Test
        void namesTheVolumesOfAnotherMember(IncusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealLxd
    class OnLxd {
        @Test
        void namesTheVolumesOfAnotherMember(LxdCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealPileus
    class OnPileus {
        @Test
        void namesTheVolumesOfAnotherMember(PileusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    private static void check(RealCluster cluster) throws Exception {
        try (var client = Peers.overSocket(cluster, "m1")) {
            var pool = client.storagePools().list().getFirst().name();
            cluster.client("storage", "volume", "create", pool, "lonely", "--target", "m2");
            try {
                var image =
                        FreshImage.read(
                                client, Set.of(), Duration.ofSeconds(10), InstantSource.system());

                assertThat(LostVolumes.describe(image, Set.of("m2")).toString())
                        .as("%s", image.definitions().pools())
                        .contains(pool + "/lonely");
                assertThat(LostVolumes.describe(image, Set.of("m1")).toString())
                        .doesNotContain("lonely");
            } finally {
                cluster.client("storage", "volume", "delete", pool, "lonely", "--target", "m2");
            }
        }
    }
}
