package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.move.PlannedMove;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Evacuations that are asked to leave instances on their member.
class LeftInstancesTest {
    private final ClusterImage image =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                    .pool("local", "btrfs")
                    .add(
                            Guest.running("db")
                                    .device(
                                            "data",
                                            "type=disk",
                                            "pool=local",
                                            "source=data",
                                            "path=/data"))
                    .add(Guest.running("pinned").with(Instance.EVACUATE, "stop"))
                    .running("m1", "web")
                    .running("m2", "moved")
                    .image();

    @Test
    void leavesAnInstanceWithALocalVolume() {
        var plan = (MaintenancePlan) leaving(EvacuationMode.AUTOMATIC, "db", "pinned");

        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.forecast().moves())
                .flatMap(PlannedMove::instances)
                .containsExactly(key("web"));
    }

    @Test
    void refusesToLeaveAnInstanceThatTheServerWouldMove() {
        assertThat(refusal(leaving(EvacuationMode.AUTOMATIC, "db", "web")))
                .startsWith("web cannot be left on m1, since the server would move it.")
                .contains("cluster.evacuate=stop");
    }

    @Test
    void namesTheModeThatMovesEveryInstance() {
        assertThat(refusal(leaving(EvacuationMode.MIGRATE, "db", "pinned")))
                .contains("db, pinned cannot be left", "The mode migrate", "without a mode");
    }

    @Test
    void plansTheRemainderAfterAnInstanceHasLeftOrGone() {
        assertThat(leaving(EvacuationMode.AUTOMATIC, "db", "moved", "deleted").obstacles())
                .isEmpty();
    }

    private PlannedChange leaving(EvacuationMode mode, String... names) {
        var staying = Stream.of(names).map(LeftInstancesTest::key).toList();
        return Planner.plan(
                new MemberRequest.Evacuate("m1", mode, staying), PlanFacts.of(image, ""));
    }

    private static String refusal(PlannedChange plan) {
        assertThat(plan.sheet(PlanCase.ENGLISH).approval().possible()).isFalse();
        return PlanCase.ENGLISH.text(plan.obstacles().getFirst().sentences());
    }

    private static InstanceKey key(String name) {
        return new InstanceKey("default", name);
    }
}
