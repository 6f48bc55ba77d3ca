package dev.pileus.model.planfile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Opens the records of applied plan files that a release saved with [#main].
class ReleasedAppliedPlansTest {
    private static final String FORMAT_1 = "fde26e25/plans/member-evacuate.yaml";
    private static final String FORMAT_2 = "3ba9aa05/plans/replace.yaml";

    private final AppliedPlans applied =
            new AppliedPlans(ReleasedPlans.INPUTS.resolve("3ba9aa05"), SamplePlans.CLOCK);

    static void main(String[] arguments) throws IOException, PlanFileException {
        var applied = new AppliedPlans(Path.of(arguments[0]), SamplePlans.CLOCK);
        applied.end(plan(FORMAT_1), true);
        applied.end(plan(FORMAT_2), false);
    }

    @Test
    void knowsThatAPlanHasRun() throws PlanFileException {
        var run = applied.of(plan(FORMAT_1)).orElseThrow();

        assertThat(run.done()).isTrue();
        assertThat(run.endedAt()).isEqualTo(SamplePlans.CLOCK.instant());
    }

    @Test
    void knowsThatAPlanHasFailed() throws PlanFileException {
        var run = applied.of(plan(FORMAT_2)).orElseThrow();

        assertThat(run.done()).isFalse();
        assertThat(run.endedAt()).isEqualTo(SamplePlans.CLOCK.instant());
    }

    private static SavedPlan plan(String file) throws PlanFileException {
        return PlanFormat.open(ReleasedPlans.INPUTS.resolve(file));
    }
}
