package dev.pileus.model.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Its steps need no server here.
class StepExecutorTest {
    private final List<String> done = new ArrayList<>();

    /// Also when the user says so in the middle of a step that knows nothing of it.
    @Test
    void aPlanThatIsStoppedIsNotDone() {
        try (var server = ServerClient.open(ClientSettings.unix(Path.of("/nowhere")))) {
            var outcome =
                    new PlanRunner(server, () -> ConnectionMark.NONE)
                            .run(
                                    new Sample(List.of(step("a"), step("b"))),
                                    Consent.NONE,
                                    new Stopped());
            assertThat(done).containsExactly("a");
            assertThat(outcome.isDone()).isFalse();
        }
    }

    @Test
    void aStepThatDiffersFromItsPlanIsNotGreen() {
        var nothing = Phrase.verbatim("");
        var difference = Phrase.verbatim("web is on m3");
        var step =
                new StepPlan.Step(
                        "a", nothing, nothing, "", context -> context.readBack().note(difference));
        try (var server = ServerClient.open(ClientSettings.unix(Path.of("/nowhere")))) {
            var outcome =
                    new PlanRunner(server, () -> ConnectionMark.NONE)
                            .run(new Sample(List.of(step)), Consent.NONE, new Stopped());

            assertThat(outcome.isDone()).isTrue();
            assertThat(outcome.remarks().getFirst().tone()).isEqualTo(Tone.CAUTION);
            assertThat(outcome.remarks().getFirst().detail())
                    .isEqualTo(new Phrase.Joined(" ", List.of(difference)));
        }
    }

    @Test
    void anUnexpectedExceptionFailsOnlyItsStepIfTheOthersAreIndependent() {
        var nothing = Phrase.verbatim("");
        var broken =
                new StepPlan.Step(
                        "a",
                        nothing,
                        nothing,
                        "",
                        _ -> {
                            throw new IllegalArgumentException("odd name");
                        });
        try (var server = ServerClient.open(ClientSettings.unix(Path.of("/nowhere")))) {
            var outcome =
                    new PlanRunner(server, () -> ConnectionMark.NONE)
                            .run(
                                    new Sample(List.of(broken, step("b")), true),
                                    Consent.NONE,
                                    new Stopped());

            assertThat(done).containsExactly("b");
            assertThat(outcome.isDone()).isFalse();
            assertThat(outcome.remarks().getFirst().detail())
                    .isEqualTo(Phrase.verbatim("odd name"));
        }
    }

    private StepPlan.Step step(String name) {
        var nothing = Phrase.verbatim("");
        return new StepPlan.Step(name, nothing, nothing, "", _ -> done.add(name));
    }

    private record Sample(List<StepPlan.Step> steps, boolean goesOnAfterFailure)
            implements StepPlan {
        Sample(List<StepPlan.Step> steps) {
            this(steps, false);
        }

        @Override
        public String key() {
            return "sample.";
        }

        @Override
        public List<Object> arguments() {
            return List.of();
        }
    }

    /// As soon as one step is done.
    private final class Stopped implements PlannedChange.Progress {
        @Override
        public void tell(Phrase what, double share) {
            // nobody looks
        }

        @Override
        public void tell(Object row, State state) {
            // nobody looks
        }

        @Override
        public boolean isStopped() {
            return !done.isEmpty();
        }
    }
}
