package dev.pileus.database.raft.ratis;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops the pause monitor of a Ratis server, which has no setting for that. It lists the JVM's
/// garbage collectors three times a second, a tenth of an idle member's work, to make a leader step
/// down after a long pause. Reads do not depend on clocks, and a leader that was replaced meanwhile
/// steps down at the first answer from a newer term.
public final class PauseMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(PauseMonitor.class);

    private PauseMonitor() {}

    /// Ends the monitor's thread. Must be called after the server has started.
    public static void stop(RaftServer server) {
        try {
            ((JvmPauseMonitor) PrivateFields.get(server, "pauseMonitor")).stop();
        } catch (ReflectiveOperationException e) {
            LOG.debug("Cannot stop the pause monitor of this Ratis", e);
        }
    }
}
