package dev.pileus.database.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import javax.management.ObjectName;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.JmxRegister;
import org.apache.ratis.util.JvmPauseMonitor;
import org.junit.jupiter.api.Test;

/// Another Ratis may have mended what is worked round here, or have changed what that relies on.
class RatisVersionTest {
    @Test
    void itsPauseMonitorCanBeReached() throws ReflectiveOperationException {
        var server = Class.forName("org.apache.ratis.server.impl.RaftServerProxy");
        assertThat(server.getDeclaredField("pauseMonitor").getType())
                .isEqualTo(JvmPauseMonitor.class);
    }

    @Test
    void theNameOfItsBeanCanBeReached() throws ReflectiveOperationException {
        var server = Class.forName("org.apache.ratis.server.impl.RaftServerImpl");
        assertThat(server.getDeclaredField("jmxAdapter").getType().getSuperclass())
                .isEqualTo(JmxRegister.class);
        assertThat(JmxRegister.class.getDeclaredField("registeredName").getType())
                .isEqualTo(ObjectName.class);
    }

    @Test
    void itsMetricsAreDiscarded() {
        assertThat(MetricRegistries.global()).isInstanceOf(NoMetrics.class);
    }

    @Test
    void isTheVersionWhoseFaultsAreWorkedRound() {
        assertThat(SegmentedRaftLog.class.getPackage().getImplementationVersion())
                .as(
                        """
                        the version of Ratis. Before another one is written here, look through \
                        dev.pileus.database.raft.ratis and all that its package-info names: is it \
                        still needed, and does it still work? CommitSignalIT, VoteResponderIT, \
                        CutShortRolesIT, RolesIT and LatestReadIT tell\
                        """)
                .isEqualTo("3.3.1");
    }
}
