package dev.pileus.desktop.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.members.tokens.RevokeTokenRequest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RunningPlansTest {
    private static final Entity M1 = new Entity.Member("m1");

    private final RunningPlans running = new RunningPlans();

    private RunningPlans.RunningPlan start(Entity subject) {
        var plan =
                Planner.plan(
                        new RevokeTokenRequest("m4"), PlanFacts.of(ClusterImage.nothing(), ""));
        return running.add(new PlanJob(subject, List.of(), false), new PlanRun(plan, Set.of()));
    }

    @Test
    void tracksASecondChangeOfOneSubjectAfterTheFirstHasEnded() {
        var first = start(M1);
        var second = start(M1);
        assertThat(running.of(M1)).contains(first);

        running.remove(first);
        assertThat(running.concerns(M1)).isTrue();
        assertThat(running.of(M1)).contains(second);
        assertThat(running.withId(second.id())).contains(second);

        running.remove(second);
        assertThat(running.concerns(M1)).isFalse();
    }

    @Test
    void aChangeOfSeveralConcernsEachOfThem() {
        start(Entity.ofMembers(List.of("m1", "m2")));

        assertThat(running.concerns(M1)).isTrue();
        assertThat(running.concerns(new Entity.Member("m3"))).isFalse();
    }
}
