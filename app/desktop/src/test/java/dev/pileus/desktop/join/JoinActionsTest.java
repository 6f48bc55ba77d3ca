package dev.pileus.desktop.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.SampleCluster;
import dev.pileus.model.cluster.ClusterImage;
import org.junit.jupiter.api.Test;

class JoinActionsTest {
    @Test
    void offersTheFailureDomainWithTheFewestMembers() {
        assertThat(JoinActions.emptiestDomain(SampleCluster.image())).isEqualTo("rack-a");
        assertThat(JoinActions.emptiestDomain(SampleCluster.without("node4"))).isEqualTo("rack-b");
        assertThat(JoinActions.emptiestDomain(ClusterImage.nothing())).isEqualTo("default");
    }
}
