package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.expected.InstanceResult;
import dev.pileus.model.change.expected.InstanceResult.Verdict;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.members.maintenance.MaintenanceResult;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.Map;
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

        var sentences = OutcomeTexts.of(result).stream().map(Remark::sentences).toList();

        assertThat(ENGLISH.text(new Phrase.Joined(" ", sentences)))
                .contains("no volume", "web is no longer listed.", "lxd-move-of")
                .doesNotContain("no longer exists");
    }

    @Test
    void saysAfterAnEvacuationThatCephWasNotAsked() {
        var plan = evacuation(Scene.of(Software.INCUS_NEWEST, "m1", "m2"), true);

        var remarks = plan.outcome(completed(plan), true).remarks();

        assertThat(remarks).extracting(Remark::tone).containsExactly(Tone.CAUTION);
        assertThat(ENGLISH.text(remarks.getFirst().sentences()))
                .startsWith("m1 is evacuated. Ceph was not asked");
    }

    @Test
    void showsAnInstanceAsTheReadBackHasJudgedIt() {
        var plan =
                evacuation(Scene.of(Software.INCUS_NEWEST, "m1", "m2").running("m1", "db"), false);
        var died = stopped("db", Verdict.LEFT_STOPPED, "m2");

        var outcome = plan.outcome(completed(plan).with(Map.of(died.instance(), died)), false);

        assertThat(outcome.states().values())
                .extracting(PlanSheet.State::tone)
                .containsExactly(Tone.DANGER);
        assertThat(outcome.followUp()).isPresent();
    }

    private static MaintenancePlan evacuation(Scene scene, boolean ceph) {
        var image = scene.image();
        var forecast = EvacuationForecast.of(image, "m1", EvacuationMode.AUTOMATIC);
        return new MaintenancePlan(
                forecast,
                new StockCommands(image.server().product(), ""),
                "",
                ceph,
                ServiceWarnings.NONE,
                List.of());
    }

    private static MaintenanceResult completed(MaintenancePlan plan) {
        return new MaintenanceResult(
                plan.forecast(), new MaintenanceResult.Ending.Done(), List.of());
    }

    private static InstanceResult stopped(String name, Verdict verdict, String member) {
        return new InstanceResult(new InstanceKey("default", name), verdict, member, false);
    }

    private static Phrase headline(InstanceResult... results) {
        return OutcomeTexts.headline(failed(results)).headline();
    }

    private static MaintenanceResult failed(InstanceResult... results) {
        var image =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2")
                        .running("m1", "db", "web")
                        .stopped("m1", "old")
                        .image();
        var plan = EvacuationForecast.of(image, "m1", EvacuationMode.AUTOMATIC);
        return new MaintenanceResult(
                plan, new MaintenanceResult.Ending.Failed("POST", "no volume"), List.of(results));
    }
}
