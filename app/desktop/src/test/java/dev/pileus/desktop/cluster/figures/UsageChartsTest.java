package dev.pileus.desktop.cluster.figures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.SampleCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

class UsageChartsTest {
    @Test
    void callsOnlyStoppedInstancesNotRunning() {
        var stopped = SampleCluster.instance("web", "node1", false);
        var unreached = SampleCluster.instance("db", "node6", true);

        assertThat(UsageCharts.whyIdle(List.of(stopped), true)).isEqualTo("figures.idle");
        assertThat(UsageCharts.whyIdle(List.of(stopped, unreached), true))
                .isEqualTo("figures.uncertain");
        assertThat(UsageCharts.whyIdle(List.of(unreached), false)).isEqualTo("figures.uncertain");
    }
}
