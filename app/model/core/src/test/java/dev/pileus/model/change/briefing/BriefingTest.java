package dev.pileus.model.change.briefing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BriefingTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    @Test
    void putsTheWorstFirstAndTakesItsColour() {
        var briefing =
                Briefing.of(
                        List.of(
                                Effect.restarts(instance("a")),
                                Effect.stopped(instance("b")),
                                Effect.deleted(instance("c")),
                                Effect.restarts(instance("d"))),
                        List.of(remark(Tone.OK, "Fine."), remark(Tone.CAUTION, "Mind.")),
                        ENGLISH);

        assertThat(lines(briefing))
                .containsExactly(
                        "c will be deleted", "b stays stopped", "Mind.", "a, d restart", "Fine.");
        assertThat(ENGLISH.text(briefing.headline()))
                .isEqualTo(
                        "Data of 1 instance will be lost. 1 instance goes down. There is 1 more warning.");
        assertThat(briefing.tone()).isEqualTo(Tone.DANGER);
    }

    @Test
    void doesNotRepeatItsHeadlineBeforeTheReasons() {
        var verdict = new Remark(Tone.DANGER, Phrase.verbatim("It will be incomplete."));
        var reason = new Remark(Tone.DANGER, Phrase.verbatim("Cannot reach m2."));

        var briefing = Briefing.of(List.of(), List.of(verdict, reason), ENGLISH);

        assertThat(ENGLISH.text(briefing.headline())).isEqualTo("It will be incomplete.");
        assertThat(briefing.linesBelow()).containsExactly(Briefing.Line.of(reason));
        assertThat(Briefing.of(List.of(), List.of(verdict), ENGLISH).linesBelow()).isEmpty();
        var other = remark(Tone.CAUTION, "The disk is slow.");
        assertThat(Briefing.of(List.of(), List.of(verdict, other), ENGLISH).linesBelow())
                .hasSize(2);
    }

    @Test
    void foldsOnlyNotesAndTheWarningsThatAnEffectStandsFor() {
        var claimed = remark(Tone.CAUTION, "a will restart.");
        var note = remark(Tone.NEUTRAL, "By the way.");
        var restart = Effect.restarts(instance("a")).withGrounds(List.of(claimed));

        var briefing =
                Briefing.of(
                        List.of(restart),
                        List.of(claimed, note, remark(Tone.DANGER, "It fails.")),
                        ENGLISH);

        assertThat(lines(briefing)).containsExactly("It fails.", "a restarts");
        assertThat(briefing.lines().getLast().grounds()).containsExactly(claimed);
        assertThat(briefing.lines().getLast().remark().tone()).isEqualTo(Tone.CAUTION);
        assertThat(ENGLISH.text(briefing.headline()))
                .isEqualTo("It fails. 1 instance is interrupted.");
        assertThat(briefing.notes()).containsExactly(note);
        assertThat(briefing.tone()).isEqualTo(Tone.DANGER);
    }

    @Test
    void countsAThousandReasonsInOneLineAndKeepsEachName() {
        var effects =
                IntStream.range(0, 1000)
                        .mapToObj(number ->
                                Effect.stopped(instance("c" + number))
                                        .because(Phrase.verbatim("Disk " + number)))
                        .toList();

        var briefing = Briefing.of(effects, List.of(), ENGLISH);

        assertThat(lines(briefing)).containsExactly("c0, c1, c2, c3, and 996 more stay stopped");
        assertThat(briefing.lines().getFirst().grounds())
                .map(ground -> ENGLISH.text(ground.sentences()))
                .hasSize(1000)
                .endsWith("c999 stays stopped. Disk 999");
    }

    @Test
    void saysWhatHappensToClientsDaemonsAndTheDatabase() {
        assertThat(headline(Effect.cutOff("laptop"))).isEqualTo("1 client can no longer connect.");
        assertThat(headline(Effect.restarts(Affected.Type.MEMBER.named("m1"))))
                .isEqualTo("1 daemon restarts.");
        assertThat(headline(Effect.remains(Affected.Type.MEMBER.named("m1"))))
                .isEqualTo("Anything left on m1 may be lost.");
    }

    @Test
    void aHeadlineKeepsTheCaseOfAName() {
        var effects = List.of(Effect.remains(Affected.Type.MEMBER.named("node5")));

        assertThat(
                        new Messages(Language.JAPANESE, Clock.systemUTC())
                                .text(Briefing.of(effects, List.of(), ENGLISH).headline()))
                .startsWith("node5 ");
    }

    @ParameterizedTest
    @EnumSource
    void hasAHeadlineForEachKindAndSubject(Language language) {
        var messages = new Messages(language, Clock.systemUTC());
        for (var kind : Effect.Kind.values()) {
            for (var type : Affected.Type.values()) {
                var effect = Effect.of(kind, type.named("a"), "effect.silent");
                var briefing =
                        Briefing.of(List.of(effect, effect.certainIf(false)), List.of(), messages);

                assertThat(messages.text(briefing.headline())).doesNotContain("effect.", "{");
            }
        }
    }

    @Test
    void givesTheSameReasonOnlyOnceInARow() {
        var reason = Phrase.verbatim("Try this.");
        var effects =
                List.of(
                        Effect.deleted(instance("a")).because(reason),
                        Effect.deleted(Affected.Type.VOLUME.named("b")).because(reason));

        assertThat(Briefing.of(effects, List.of(), ENGLISH).linesBelow())
                .map(line -> ENGLISH.text(line.remark().sentences()))
                .containsExactly("a will be deleted Try this.", "b will be deleted");
    }

    @Test
    void aGoodHeadlineTakesTheColourOfAWarningBelowIt() {
        var warning = Briefing.Line.of(remark(Tone.CAUTION, "Mind."));

        assertThat(Briefing.under(remark(Tone.OK, "Done."), List.of(warning), List.of()).tone())
                .isEqualTo(Tone.CAUTION);
    }

    private static String headline(Effect effect) {
        return ENGLISH.text(Briefing.of(List.of(effect), List.of(), ENGLISH).headline());
    }

    private static List<String> lines(Briefing briefing) {
        return briefing.lines().stream()
                .map(line -> ENGLISH.text(line.remark().sentences()))
                .toList();
    }

    private static Remark remark(Tone tone, String text) {
        return new Remark(tone, Phrase.verbatim(text));
    }

    private static Affected instance(String name) {
        return Affected.Type.INSTANCE.named(name);
    }
}
