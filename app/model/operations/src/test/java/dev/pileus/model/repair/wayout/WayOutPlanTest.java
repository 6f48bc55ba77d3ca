package dev.pileus.model.repair.wayout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WayOutPlanTest {
    @Test
    void takesNoStepOnceTheCauseHasGone() {
        var ran = new ArrayList<String>();
        var steps = List.of(HostRepairSteps.step("m1", "start", _ -> ran.add("start")));
        var plan =
                new Sample(
                        "diagnosis.start.",
                        List.of(),
                        steps,
                        Optional.of(Remark.danger("diagnosis.changed")));

        assertThatThrownBy(() -> PlanRunner.withoutServer().runOrThrow(plan, Consent.to(plan)))
                .hasMessageContaining("diagnosis.changed");
        assertThat(ran).isEmpty();
    }

    private record Sample(
            String key, List<Object> arguments, List<Step> steps, Optional<Remark> recheck)
            implements WayOutPlan {}
}
