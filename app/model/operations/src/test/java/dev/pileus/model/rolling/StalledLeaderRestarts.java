package dev.pileus.model.rolling;

import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.testkit.RealCluster;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Restarts a leader that records no heartbeats, as the console advises the administrator to do.
/// Incus sometimes elects such a leader after all its daemons have stopped at the same time.
final class StalledLeaderRestarts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StalledLeaderRestarts.class);
    private static final Duration PERIOD = Duration.ofSeconds(10);

    /// Every restart of a whole cluster shows the same picture until the first heartbeats.
    private static final int READS_BEFORE_RESTART = 3;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final RealCluster cluster;
    private final ServerApi api;
    private int stalledReads;

    StalledLeaderRestarts(RealCluster cluster, ServerApi api) {
        this.cluster = cluster;
        this.api = api;
        var _ = timer.scheduleWithFixedDelay(this::check, 0, PERIOD.toSeconds(), TimeUnit.SECONDS);
    }

    private void check() {
        try {
            var image = FreshImage.read(api, Set.of(), PERIOD, InstantSource.system());
            var stalled = Doubt.aboutHeartbeats(image);
            stalledReads = stalled.isPresent() ? stalledReads + 1 : 0;
            if (stalledReads == READS_BEFORE_RESTART) {
                stalledReads = 0;
                var leader = stalled.orElseThrow().leader();
                LOG.warn("Restarting {}, which records no heartbeats", leader);
                cluster.stopDaemon(leader);
                cluster.launchDaemon(leader);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        timer.close();
    }
}
