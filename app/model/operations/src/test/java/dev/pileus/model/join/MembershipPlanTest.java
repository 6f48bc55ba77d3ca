package dev.pileus.model.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.run.JoinIntent;
import dev.pileus.model.join.run.JoinJournal;
import dev.pileus.model.join.server.OwnKeys;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MembershipPlanTest {
    @Test
    void anObstacleDoesNotEndAnInterruptedRun() {
        var intent =
                new JoinIntent(
                        JoinScene.target(),
                        true,
                        null,
                        "10.0.0.4:8443",
                        OwnKeys.NONE,
                        JoinScene.records("/srv/data"),
                        List.of(),
                        List.of());
        var earlier =
                Optional.of(
                        new JoinJournal.Entry(
                                1, JoinJournal.Stage.JOINING, intent, Set.of(), null));
        var checks = List.of(Topic.of("server").obstacle("halfJoined", "m3"));
        var same = MembershipRequest.continuing(intent);
        var other = new MembershipRequest.Join(JoinScene.target(), "", List.of());

        assertThat(MembershipPlan.refused(same, checks, earlier).resumes()).isTrue();
        assertThat(MembershipPlan.refused(other, checks, earlier).resumes()).isFalse();
        assertThat(MembershipPlan.refused(same, checks, Optional.empty()).resumes()).isFalse();
    }
}
