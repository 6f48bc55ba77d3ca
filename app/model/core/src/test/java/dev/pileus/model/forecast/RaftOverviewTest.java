package dev.pileus.model.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.UnreadPart;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RaftOverviewTest {
    private final Scene scene = Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3", "m4", "m5");

    @Test
    void namesTheStandByThatReplacesEachVoter() {
        scene.member("m3", "failure_domain", "b").member("m5", "failure_domain", "b");

        var overview = RaftOverview.of(scene.image());

        assertThat(overview.leader()).contains("m1");
        assertThat(overview.successors())
                .isEqualTo(Map.of("m4", List.of("m1", "m2"), "m5", List.of("m3")));
    }

    @Test
    void replacesOnlyTheSilentVoterWhenTheNextFailureLosesTheQuorum() {
        var overview = RaftOverview.of(scene.status("Offline", "m2").image());

        assertThat(overview.successors()).isEqualTo(Map.of("m4", List.of("m2")));
    }

    @Test
    void namesNoLeaderFromAnOutdatedList() {
        scene.unread(UnreadPart.Part.MEMBERS, "timeout");

        assertThat(RaftOverview.of(scene.image()).leader()).isEmpty();
    }
}
