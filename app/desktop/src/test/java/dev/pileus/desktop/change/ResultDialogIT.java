package dev.pileus.desktop.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.desktop.CutTexts;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.change.ForcedStops;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Recheck;
import dev.pileus.model.change.briefing.ResultBriefings;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.change.readback.ResultReport;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.instances.PowerChange;
import dev.pileus.model.instances.move.ForcedRetry;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// What the dialog shows of a plan's results after the run.
@ExtendWith(Desktop.class)
class ResultDialogIT {
    private final ClusterImage image = SampleCluster.image();
    private final PlanWindow window = new PlanWindow(image);
    private final PlannedChange plan =
            MaintenancePlan.of(
                    EvacuationForecast.of(image, "node1", EvacuationMode.AUTOMATIC),
                    new StockCommands(Product.INCUS, ""));

    @AfterEach
    void close() {
        window.close();
    }

    @Test
    void leadsWithAnInstanceThatIsDownAndOffersItsStartAndItsLog() {
        var key =
                InstanceKey.of(
                        image.instancesOn("node1").stream()
                                .filter(instance -> !instance.isUp())
                                .findFirst()
                                .orElseThrow());
        var finding =
                ResultFinding.differs(
                                Phrase.of("readback.leftStopped", key.title()),
                                Phrase.of("readback.leftStopped.remedy"))
                        .about(key.project(), key.name())
                        .inRow(key)
                        .downIf(true);
        var done = List.of(new Remark(Tone.OK, Phrase.verbatim("Evacuated.")));
        var outcome = new Outcome(true, done, Map.of(key, PlanSheet.State.DONE), Optional.empty());
        var result = outcome.withReport(new ResultReport(List.of(finding), List.of(), done));
        var execution = new PlanRun(plan, Set.of());
        window.folded().open(plan, Optional.of(execution), Language.ENGLISH, Theme.LIGHT);

        Desktop.act(() -> execution.end(result));
        Desktop.settle();

        window.photograph("plan-instance-down");
        assertThat(window.says("1 instance is down.")).isTrue();
        assertThat(ResultBriefings.states(result).values())
                .map(PlanSheet.State::tone)
                .containsExactly(Tone.DANGER);
        assertThat(execution.done()).as("a retry repeats no completed step").contains(key);
        window.click("#effect-log");
        assertThat(window.logs).containsExactly(new Entity.Instance(key.project(), key.name()));
        window.click("#effect-remedy");
        assertThat(window.asked()).singleElement().isInstanceOf(PowerChange.class);
    }

    @ParameterizedTest
    @CsvSource({"ENGLISH, LIGHT", "JAPANESE, DARK"})
    void leadsFromAnIgnoredShutdownToAPlanThatStatesTheForce(Language language, Theme theme) {
        var messages = new Messages(language, Desktop.CLOCK);
        var commands = new StockCommands(Product.INCUS, "");
        var key =
                InstanceKey.of(
                        image.instancesOn("node1").stream()
                                .filter(instance -> instance.isUp() && !instance.isVirtualMachine())
                                .findFirst()
                                .orElseThrow());
        var move = InstanceMove.of(image, List.of(key), "node2", commands);
        var stops = new ForcedStops();
        stops.ignoredShutdown(key);
        var offer =
                ForcedRetry.offer(
                        stops, now -> InstanceMove.of(now, List.of(key), "node2", commands));
        var slow =
                new Remark(
                        Tone.DANGER,
                        Phrase.of("members.move.failed", key.title()),
                        Phrase.of("pause.slow", key.title(), 120));
        var execution = new PlanRun(move, Set.of());
        window.folded().open(move, Optional.of(execution), language, theme);

        Desktop.act(() -> execution.end(new Outcome(false, List.of(slow), Map.of(), offer)));
        Desktop.settle();
        window.photograph("move-ignored-shutdown-" + language.code());
        window.click("#plan-follow-up");

        try (var review = new PlanWindow(image).open(window.asked().getFirst(), language, theme)) {
            review.photograph("move-by-force-" + language.code());
            assertThat(review.says(messages.text("pause.force.effect.may", key.title()))).isTrue();
            assertThat(review.says(messages.text("plan.commands.nearest"))).isTrue();
            assertThat(review.says("incus stop " + key.name() + " --force")).isTrue();
            assertThat(FxThread.ask(() -> CutTexts.in(review.scene().getRoot()))).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(Language.class)
    void listsTheFindingsAndOffersOnlyToReadAgain(Language language) {
        var messages = new Messages(language, Desktop.CLOCK);
        var stopped = Phrase.of("readback.leftStopped", "queue");
        var report =
                new ResultReport(
                        List.of(
                                ResultFinding.holds(Phrase.of("readback.expect.votes", 3)),
                                ResultFinding.holds(
                                        Phrase.of("readback.expect.runsOn", "db-1", "node2")),
                                ResultFinding.noted(
                                        Phrase.of("readback.elsewhere", "web-1", "node1", "node2")),
                                ResultFinding.differs(
                                        stopped, Phrase.of("readback.leftStopped.remedy"))),
                        List.of(),
                        List.of(
                                new Remark(
                                        Tone.OK,
                                        Phrase.of("plan.result.evacuate.done", "node1", 0))));
        var result =
                new Outcome(true, report.completed(), Map.of(), Optional.empty())
                        .withReport(report);
        var execution = new PlanRun(plan, Set.of());
        window.open(plan, Optional.of(execution), language, Theme.LIGHT);

        Desktop.act(() -> execution.end(result));
        Desktop.settle();

        assertThat(window.says(messages.text("readback.differs", 1))).isTrue();
        assertThat(window.says(messages.text(stopped))).isTrue();
        assertThat(window.button("#plan-run").getText()).isEqualTo(messages.text("readback.again"));
        window.photograph("plan-differs-" + language.code());
        window.click("#plan-run");
        assertThat(window.asked()).containsExactly(new Recheck(plan, result));
    }
}
