package dev.pileus.desktop.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.SampleCluster;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.RefusedPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.settings.SettingsRequest;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PlanOptionTest {
    private static final ClusterImage IMAGE = SampleCluster.image();
    private static final ClusterImage WITHOUT_RIGHTS =
            IMAGE.withObservation(IdentityView.granting(Set.of()));

    private final PlanOption option =
            Proposal.of(SettingsRequest.of(IMAGE, "user.owner", "ann"))
                    .options("", _ -> IMAGE, _ -> {})
                    .getFirst()
                    .startedIn(IMAGE);

    @Test
    void guardsAnUndo() {
        var plan = option.plan();
        var undo = new FollowUp(FollowUp.UNDO, plan);

        assertThat(option.followedBy(SettingsRequest.SUBJECT, undo, () -> IMAGE).plan())
                .isSameAs(plan);
        assertThat(option.followedBy(SettingsRequest.SUBJECT, undo, () -> WITHOUT_RIGHTS).plan())
                .isInstanceOf(RefusedPlan.class);
    }

    @Test
    void guardsARetry() {
        var plan = option.plan();

        assertThat(option.repeating(SettingsRequest.SUBJECT, plan, () -> IMAGE).plan())
                .isSameAs(plan);
        assertThat(option.repeating(SettingsRequest.SUBJECT, plan, () -> WITHOUT_RIGHTS).plan())
                .isInstanceOf(RefusedPlan.class);
    }
}
