package dev.pileus.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealPileus;
import org.junit.jupiter.api.Test;

/// The state of custom volumes, asked for through another member than the one that stores them.
@RealPileus
@RealBtrfs
class VolumeStateIT {
    private static final String UNREACHABLE =
            "Missing event connection with target cluster member \"m2\"";

    @Test
    void needsTheMemberOfAVolumeOnlyOnAPoolWithQuotas() {
        try (var cluster = PileusCluster.start(ClusterOptions.size(2))) {
            cluster.incus("storage", "create", "fast", "btrfs", "size=1GiB", "--target", "m1");
            cluster.incus("storage", "create", "fast", "btrfs", "size=1GiB", "--target", "m2");
            cluster.incus("storage", "create", "fast", "btrfs");
            cluster.incus("storage", "volume", "create", "default", "v", "--target", "m2");
            cluster.incus(
                    "storage", "volume", "create", "fast", "v", "size=64MiB", "--target", "m2");
            var withoutQuota = state(cluster, "default");
            assertThat(state(cluster, "fast")).contains("\"total\": " + (64 << 20));

            cluster.killDaemon("m2");

            assertThat(state(cluster, "default")).isEqualTo(withoutQuota);
            assertThatThrownBy(() -> state(cluster, "fast")).hasMessageContaining(UNREACHABLE);
            assertThatThrownBy(() ->
                            cluster.incus("storage", "volume", "set", "fast", "v", "size=96MiB"))
                    .hasMessageContaining(UNREACHABLE);
            assertThat(cluster.incus("storage", "volume", "get", "fast", "v", "size"))
                    .isEqualTo("64MiB");
        }
    }

    private static String state(PileusCluster cluster, String pool) {
        return cluster.clientAt(
                "m1", "query", "/1.0/storage-pools/" + pool + "/volumes/custom/v/state");
    }
}
