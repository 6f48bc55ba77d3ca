package dev.pileus.testkit;

import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterMember;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A cluster that tests use one after the other. Each test finds it in its baseline, the state in
/// which it was formed, so that no result depends on the tests that ran before.
final class SharedCluster implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SharedCluster.class);
    private static final Duration ROLES_WITHIN = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private record Running(RealCluster cluster, ClusterContents baseline) {}

    private final Supplier<RealCluster> start;
    private @Nullable Running running;
    private boolean acquired;

    SharedCluster(Supplier<RealCluster> start) {
        this.start = start;
    }

    /// Returns the cluster, and starts one if there is none. It is valid until [#release].
    synchronized RealCluster acquire() {
        if (running == null) {
            var cluster = start.get();
            try {
                awaitVoters(cluster);
                running = new Running(cluster, ClusterContents.of(cluster));
            } catch (RuntimeException e) {
                cluster.close();
                throw e;
            }
        }
        acquired = true;
        return running.cluster();
    }

    /// Resets the cluster after a test by deleting the objects that the test added. Discards the
    /// cluster if it then still differs from its baseline, or if the test has failed, since work
    /// may still be under way. Does nothing unless the cluster was acquired.
    synchronized void release(String test, boolean failed) {
        if (!acquired || running == null) {
            return;
        }
        acquired = false;
        var reasons = failed ? List.of("the test failed") : reset(running);
        if (!reasons.isEmpty()) {
            LOG.warn("Replacing the shared cluster after {}: {}", test, reasons);
            close();
        }
    }

    /// Deletes the objects added since the cluster was formed, and returns the remaining
    /// differences from that baseline, or the error that stopped the reset.
    private static List<String> reset(Running running) {
        var cluster = running.cluster();
        try {
            cluster.tidy();
            awaitVoters(cluster);
            var contents = ClusterContents.of(cluster);
            var added = contents.addedSince(running.baseline());
            for (var url : added) {
                cluster.client("query", "-X", "DELETE", "--wait", url);
            }
            var remaining = added.isEmpty() ? contents : ClusterContents.of(cluster);
            return remaining.differencesFrom(running.baseline());
        } catch (RuntimeException e) {
            return List.of(e.toString());
        }
    }

    /// Waits until the cluster has all its database voters, since roles are assigned in the
    /// background after a join or a restart. A cluster of fewer than three members has one voter.
    private static void awaitVoters(RealCluster cluster) {
        int voters = cluster.members().size() < 3 ? 1 : 3;
        await(voters + " voters")
                .atMost(ROLES_WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .until(() ->
                        cluster.clusterMembers().stream().filter(ClusterMember::isVoter).count()
                                >= voters);
    }

    @Override
    public synchronized void close() {
        if (running != null) {
            var cluster = running.cluster();
            running = null;
            cluster.close();
        }
    }
}
