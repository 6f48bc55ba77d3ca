package dev.pileus.cloud.plan;

import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.Notice;
import java.util.Optional;

/// One step of a build.
///
/// @param member the server that it changes; empty if it concerns the whole cluster
/// @param disk for a step about one disk or loop file
public record BuildStep(Action action, String member, Optional<DiskChoice> disk) {
    /// The phases of a cluster build, shown as the columns of the progress table.
    public enum Phase {
        CHECK,
        CLUSTER,
        LOCAL_STORAGE,
        CEPH,
        NETWORK,
        FINISH
    }

    /// The kinds of step in a cluster build.
    public enum Action {
        CHECK(Phase.CHECK, true, "plan.step.check"),
        BOOTSTRAP(Phase.CLUSTER, false, "plan.step.bootstrap"),
        /// Joins a server to the cluster. Servers join one at a time, since the cluster database
        /// accepts only one membership change at a time.
        JOIN(Phase.CLUSTER, false, "plan.step.join"),
        FAILURE_DOMAIN(Phase.CLUSTER, false, "plan.step.domain"),
        ERASE_LOCAL(Phase.LOCAL_STORAGE, true, "plan.step.erase"),
        LOCAL_POOL(Phase.LOCAL_STORAGE, false, "plan.step.localPool"),
        CEPH_BOOTSTRAP(Phase.CEPH, false, "plan.step.cephBootstrap"),
        CEPH_CLIENT(Phase.CEPH, true, "plan.step.cephClient"),
        CEPH_SERVICE(Phase.CEPH, true, "plan.step.cephService"),
        CEPH_CONTROL(Phase.CEPH, false, "plan.step.cephControl"),
        OSD(Phase.CEPH, true, "plan.step.osd"),
        CEPH_POOLS(Phase.CEPH, false, "plan.step.cephPools"),
        REMOTE_POOLS(Phase.CEPH, false, "plan.step.remotePools"),
        NETWORK(Phase.NETWORK, false, "plan.step.network"),
        DEFAULTS(Phase.FINISH, false, "plan.step.defaults"),
        CEPH_TEST(Phase.FINISH, true, "plan.step.cephTest");

        private final Phase phase;
        private final boolean parallel;
        private final String key;

        Action(Phase phase, boolean parallel, String key) {
            this.phase = phase;
            this.parallel = parallel;
            this.key = key;
        }

        /// Returns whether different servers take this step at the same time.
        boolean isParallel() {
            return parallel;
        }
    }

    public Phase phase() {
        return action.phase;
    }

    /// Returns the step's description for the user, without the server's name.
    public Notice title() {
        if (disk.filter(DiskChoice::isLoopFile).isPresent()) {
            return Notice.info(
                    "plan.step.osdFile", disk.orElseThrow().size() / (double) (1L << 30));
        }
        return Notice.info(action.key, disk.map(DiskChoice::path).orElse(""));
    }
}
