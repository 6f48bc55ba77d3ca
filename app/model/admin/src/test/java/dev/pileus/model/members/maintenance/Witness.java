package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.live.LiveCluster;
import java.time.Duration;
import java.time.InstantSource;

/// Sees a real cluster as the console does.
final class Witness {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private Witness() {}

    static LiveCluster watch(ServerApi server) {
        var live =
                LiveCluster.open(
                        new ClientSource(server), Intervals.standard(), InstantSource.system());
        try {
            assertThat(live.awaitFirst(TIMEOUT)).isTrue();
            return live;
        } catch (InterruptedException e) {
            live.close();
            throw new IllegalStateException(e);
        }
    }

    static ClusterImage image(ServerApi server) {
        try (var live = watch(server)) {
            return live.image();
        }
    }
}
