package dev.pileus.model.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class PlanRunnerTest {
    private static final Remark WARNING = new Remark(Tone.CAUTION, Phrase.verbatim("web stops"));
    private static final Remark OBSTACLE =
            new Remark(Tone.DANGER, Phrase.verbatim("m2 is offline"));
    private static final Optional<Phrase> STATEMENT =
            Optional.of(Phrase.verbatim("I have a backup"));
    private static final ConnectionMark READ_ONLY = new ConnectionMark(Purpose.UNKNOWN, true);
    private static final ConnectionMark PRODUCTION = new ConnectionMark(Purpose.PRODUCTION, false);

    private static final Sample PLAIN = new Sample(List.of(), List.of(), false, Optional.empty());
    private static final Sample WARNS =
            new Sample(List.of(WARNING), List.of(), false, Optional.empty());
    private static final Sample BLOCKED =
            new Sample(List.of(), List.of(OBSTACLE), false, Optional.empty());
    private static final Sample DELETES = new Sample(List.of(), List.of(), true, Optional.empty());
    private static final Sample ASKS = new Sample(List.of(), List.of(), true, STATEMENT);

    static Stream<Arguments> guards() {
        var none = ConnectionMark.NONE;
        return Stream.of(
                arguments("a harmless plan", PLAIN, Consent.NONE, none, true),
                arguments("read-only", PLAIN, Consent.to(PLAIN).onProduction(), READ_ONLY, false),
                arguments("an obstacle", BLOCKED, Consent.to(BLOCKED).onProduction(), none, false),
                arguments("an unseen caution", WARNS, Consent.NONE, none, false),
                arguments("a caution that came later", WARNS, Consent.to(PLAIN), none, false),
                arguments("a seen caution", WARNS, Consent.to(WARNS), none, true),
                arguments("a caution that went away", PLAIN, Consent.to(WARNS), none, true),
                arguments("an unseen loss", DELETES, Consent.NONE, none, false),
                arguments("a seen loss", DELETES, Consent.to(DELETES), none, true),
                arguments("no acknowledgement", ASKS, Consent.to(DELETES), none, false),
                arguments("an acknowledgement", ASKS, Consent.to(ASKS), none, true),
                arguments("unconfirmed production", PLAIN, Consent.to(PLAIN), PRODUCTION, false),
                arguments(
                        "confirmed production",
                        PLAIN,
                        Consent.NONE.onProduction(),
                        PRODUCTION,
                        true));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("guards")
    void runsAPlanOnlyIfEveryGuardPasses(
            String name, Sample plan, Consent consent, ConnectionMark mark, boolean runs) {
        var begun = new ArrayList<Object>();
        try (var server = ServerClient.open(ClientSettings.unix(Path.of("/nowhere")))) {
            var outcome = new PlanRunner(server, () -> mark).run(plan, consent, new Rows(begun));

            assertThat(outcome.isDone()).isEqualTo(runs);
            assertThat(begun.isEmpty()).isNotEqualTo(runs);
            assertThat(outcome.remarks().getFirst().tone()).isEqualTo(runs ? Tone.OK : Tone.DANGER);
        }
    }

    @Test
    void returnsAFailureThatGivesNoReason() {
        var failed = Outcome.failed(List.of());
        var plan =
                new PlannedChange() {
                    @Override
                    public PlanSheet sheet(Messages messages) {
                        return PLAIN.sheet(messages);
                    }

                    @Override
                    public Outcome run(StepContext context, PlannedChange.Progress progress) {
                        return failed;
                    }
                };
        try (var server = ServerClient.open(ClientSettings.unix(Path.of("/nowhere")))) {
            var runner = new PlanRunner(server, () -> ConnectionMark.NONE);
            assertThat(runner.run(plan, Consent.to(plan), new Rows(new ArrayList<>())))
                    .isEqualTo(failed);
        }
    }

    record Sample(
            List<Remark> cautions,
            List<Remark> obstacles,
            boolean isDestructive,
            Optional<Phrase> acknowledgement)
            implements StepPlan {
        @Override
        public String key() {
            return "sample.";
        }

        @Override
        public List<Object> arguments() {
            return List.of();
        }

        @Override
        public List<Step> steps() {
            var nothing = Phrase.verbatim("");
            return List.of(new Step("step", nothing, nothing, "", _ -> {}));
        }
    }

    private record Rows(List<Object> begun) implements PlannedChange.Progress {
        @Override
        public void tell(Phrase what, double share) {
            // only the rows matter here
        }

        @Override
        public void tell(Object row, PlanSheet.State state) {
            begun.add(row);
        }
    }
}
