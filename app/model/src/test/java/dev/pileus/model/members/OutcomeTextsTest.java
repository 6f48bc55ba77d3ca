package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.actions.PlanResult;
import dev.pileus.model.actions.PlanResult.InstanceResult;
import dev.pileus.model.actions.PlanResult.InstanceResult.Verdict;
import dev.pileus.model.plan.EvacuationMode;
import dev.pileus.model.plan.EvacuationPlan;
import dev.pileus.model.plan.Scene;
import dev.pileus.model.plan.Software;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutcomeTextsTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    @Test
    void countsWhatAFailedEvacuationMovedOrStopped() {
        assertThat(
                        headline(
                                stopped("db", Verdict.LEFT_STOPPED, "m2"),
                                stopped("web", Verdict.LEFT_STOPPED, "m1"),
                                stopped("old", Verdict.NOT_MOVED, "m1")))
                .isEqualTo(Phrase.of("plan.result.evacuate.failed", "m1", 2L));
    }

    @Test
    void givesNoCountIfTheInstancesCouldNotBeRead() {
        assertThat(headline()).isEqualTo(Phrase.of("plan.result.evacuate.failedUnchecked", "m1"));
    }

    @Test
    void doesNotCallAnInstanceLostThatIsMissingAfterAFailure() {
        var result = failed(stopped("web", Verdict.GONE, ""));

        var attempt = new MaintenanceAttempt(result, OutcomeTexts.headline(result));

        assertThat(ENGLISH.text(attempt.sentences()))
                .contains("no volume", "web is no longer listed.", "lxd-move-of")
                .doesNotContain("no longer exists");
    }

    private static InstanceResult stopped(String name, Verdict verdict, String member) {
        return new InstanceResult(new InstanceKey("default", name), verdict, member, false);
    }

    private static Phrase headline(InstanceResult... results) {
        return OutcomeTexts.headline(failed(results)).headline();
    }

    private static PlanResult failed(InstanceResult... results) {
        var image =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2")
                        .running("m1", "db", "web")
                        .stopped("m1", "old")
                        .image();
        var plan = EvacuationPlan.of(image, "m1", EvacuationMode.AUTOMATIC);
        return new PlanResult(
                plan, new PlanResult.Ending.Failed("POST", "no volume"), List.of(results));
    }
}
