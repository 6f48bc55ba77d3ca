package dev.pileus.model.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.connections.WorkEvents.WorkEvent;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlannedChangeTest {
    private static final Affected WEB = Affected.Type.INSTANCE.named("web");
    private static final Affected DB = Affected.Type.INSTANCE.named("db");
    private static final Remark STOPS = Remark.caution("copies.stops", "web");

    @Test
    void theGroundsOfItsTasksAreCautionsButNotTheirBackground() {
        var plan =
                plan(
                        Effect.restarts(WEB).withGrounds(List.of(STOPS)),
                        Effect.restarts(DB)
                                .withGrounds(List.of(STOPS))
                                .withBackground(Remark.caution("plan.effect.rsync.why")));

        assertThat(plan.cautions()).containsExactly(STOPS);
        assertThat(plan.isDestructive()).isFalse();
    }

    @Test
    void evenAPossibleLossMakesAPlanDestructiveAndNamesItsData() {
        var pool = DataIdentity.pool("fast");
        var plan =
                plan(
                        Effect.stopped(WEB),
                        Effect.remains(Affected.of(pool)).destroying(List.of(pool)));

        assertThat(plan.isDestructive()).isTrue();
        assertThat(Effect.destroyedBy(plan.effects(ClusterImage.nothing()))).containsExactly(pool);
        assertThat(PlanRunner.withoutServer().refusals(plan, Consent.NONE)).isNotEmpty();
    }

    @Test
    void theHistoryDoesNotCallAShutdownARepair() {
        var done =
                new Outcome(
                        true,
                        List.of(Remark.neutral("shutdown.down.done")),
                        Map.of(),
                        Optional.empty());

        var event =
                PlanEvents.of(new Shutdown("shutdown.down.", List.of(), List.of()), done)
                        .orElseThrow();

        assertThat(event)
                .isEqualTo(WorkEvent.of("shut-down", Tone.OK, Phrase.of("shutdown.event")));
    }

    private record Shutdown(String key, List<Object> arguments, List<Step> steps)
            implements StepPlan {
        @Override
        public boolean changesHosts() {
            return true;
        }

        @Override
        public Optional<WorkClaim> claim() {
            return Optional.of(WorkClaim.ofAll(WorkClaim.Kind.SHUTDOWN));
        }
    }

    private static PlannedChange plan(Effect... effects) {
        var none = Phrase.verbatim("");
        var steps =
                Stream.of(effects)
                        .map(effect ->
                                new StepPlan.Step("web", none, none, "", new Harmful(effect)));
        return new Sample("sample.", List.of(), steps.toList());
    }

    private record Sample(String key, List<Object> arguments, List<Step> steps)
            implements StepPlan {}

    private record Harmful(Effect effect) implements Task {
        @Override
        public void run(StepContext context) {
            throw new AssertionError("The plan must not run");
        }

        @Override
        public List<Effect> effects(ClusterImage image) {
            return List.of(effect);
        }
    }
}
