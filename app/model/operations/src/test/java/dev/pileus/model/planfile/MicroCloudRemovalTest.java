package dev.pileus.model.planfile;

import static dev.pileus.model.planfile.SamplePlans.ENGLISH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.members.MemberRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MicroCloudRemovalTest {

    private static final PlanRequest REMOVE = new MemberRequest.Remove("m3");

    private final Scene scene = Scene.of(Software.LXD_6_9, "m1", "m2", "m3");

    @Test
    void thePlanAndItsResultNameTheCommand() {
        scene.config("user.microcloud", "2.1.1");
        assertNames("“sudo microcloud remove m3”");

        scene.status("Offline", "m3").silent("m3");
        assertNames("“sudo microcloud remove m3 --force”");
    }

    @Test
    void aPlanSavedWithoutThatAdviceStillApplies(@TempDir Path folder) throws PlanFileException {
        var saved = SamplePlans.saved(REMOVE, SamplePlans.image(scene));
        var image = SamplePlans.image(scene.config("user.microcloud", "2.1.1"));

        var application =
                new PlanApplication(saved, new AppliedPlans(folder, SamplePlans.CLOCK), false);

        assertThat(application.plan(PlanFacts.of(image, ""), ENGLISH).obstacles()).isEmpty();
    }

    private void assertNames(String command) {
        var image = scene.image();
        var plan = (StepPlan) Planner.plan(REMOVE, PlanFacts.of(image, ""));

        assertThat(Briefings.of(plan, image).lines())
                .filteredOn(Briefing.Line::isWarning)
                .map(line -> line.remark().sentences().in(ENGLISH))
                .anyMatch(text -> text.contains(command));
        assertThat(plan.result().sentences().in(ENGLISH)).contains(command);
    }
}
