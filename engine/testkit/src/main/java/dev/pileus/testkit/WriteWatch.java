package dev.pileus.testkit;

import dev.pileus.api.Json;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Changes a cluster's database once a second, to show that it keeps its quorum. Each write is
/// tried on the running members in turn until one accepts it. An election delays a write; only a
/// lost quorum makes it fail.
public final class WriteWatch implements AutoCloseable {
    /// How long a write is retried before it counts as failed; longer than a leader election takes
    /// on an overloaded machine.
    private static final Duration PATIENCE = Duration.ofSeconds(45);

    private final RealCluster cluster;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<Duration> written = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private volatile boolean closed;

    /// Starts writing the description of the cluster group `default`.
    public WriteWatch(RealCluster cluster) {
        this.cluster = cluster;
        var _ = timer.scheduleAtFixedRate(this::write, 0, 1, TimeUnit.SECONDS);
    }

    /// Returns how long each successful write has taken.
    public List<Duration> written() {
        return List.copyOf(written);
    }

    /// Returns the error of each write that no member has taken.
    public List<String> failures() {
        return List.copyOf(failures);
    }

    private void write() {
        long began = System.nanoTime();
        var error = "No daemon is running";
        while (!closed && System.nanoTime() - began < PATIENCE.toNanos()) {
            for (var member : cluster.members()) {
                try {
                    if (cluster.daemon(member.name()).isRunning()) {
                        cluster.daemon(member.name()).put("/1.0/cluster/groups/default", body());
                        written.add(Duration.ofNanos(System.nanoTime() - began));
                        return;
                    }
                } catch (IOException refused) {
                    error = member.name() + ": " + refused.getMessage();
                }
            }
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
        if (!closed) {
            failures.add(error);
        }
    }

    private String body() {
        var names = cluster.members().stream().map(PeerMember::name).toList();
        return Json.mapper()
                .writeValueAsString(
                        Map.of("description", "write " + written.size(), "members", names));
    }

    @Override
    public void close() {
        closed = true;
        timer.shutdownNow();
    }
}
