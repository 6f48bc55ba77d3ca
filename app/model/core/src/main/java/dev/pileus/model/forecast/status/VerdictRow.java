package dev.pileus.model.forecast.status;

import dev.pileus.model.forecast.maintenance.Ground;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One line of "Safe to reboot?": who answers, and why.
///
/// @param at when the evidence was read, unless it is the cluster's current state
public record VerdictRow(Phrase title, Answer answer, Phrase ground, Optional<Instant> at) {

    /// Returns whether the host may go down, now or after an evacuation.
    public static boolean isYes(MemberVerdict verdict) {
        return verdict.answer() == Answer.NOW || verdict.answer() == Answer.AFTER_EVACUATION;
    }

    /// Returns the verdict's answer, with the condition on which it holds.
    public static Remark headline(MemberVerdict verdict) {
        var answer = verdict.answer();
        if (!isYes(verdict) || verdict.rivals().isEmpty()) {
            return new Remark(RebootWords.tone(answer), RebootWords.answer(answer));
        }
        var names =
                Stream.concat(Stream.of(verdict.member()), verdict.rivals().stream())
                        .sorted()
                        .toList();
        return new Remark(
                Tone.CAUTION,
                Phrase.of(
                        answer == Answer.NOW ? "services.oneAtATime" : "services.oneAtATime.after",
                        Phrase.firstOf(names, 4, ", ")),
                Phrase.of("services.oneAtATime.detail"));
    }

    /// Returns the rows of a verdict, the worst first.
    public static List<VerdictRow> of(MemberVerdict verdict) {
        var rows = new ArrayList<VerdictRow>();
        verdict.run()
                .ifPresent(state ->
                        rows.add(row("run", Answer.WAIT, Phrase.of("services.run", state))));
        var database = verdict.database();
        // The ground of an offline member speaks of its instances, not of the database.
        boolean offline = database.grounds().contains(new Ground.MemberOffline());
        if (!offline) {

            rows.add(row("database", database.answer(), RebootWords.database(verdict)));
        }
        var instances = verdict.instances();
        if (instances.grounds().isEmpty()) {
            rows.add(row("instances", instances.answer(), Phrase.of("services.noInstances")));
        } else if (offline || !instances.equals(database)) {

            rows.add(row("instances", instances.answer(), RebootWords.instances(verdict)));
        }
        verdict.services()
                .forEach((service, one) ->
                        rows.add(
                                new VerdictRow(
                                        service.title(),
                                        MemberVerdict.answer(one),
                                        one.ground(),
                                        one.at())));
        if (!verdict.unread().isEmpty()) {
            rows.add(row("other", Answer.UNKNOWN, DoubtTexts.of(verdict.unread())));
        }
        rows.sort(Comparator.comparing(VerdictRow::answer, MemberVerdict.SEVERITY.reversed()));
        return rows;
    }

    private static VerdictRow row(String title, Answer answer, Phrase ground) {
        return new VerdictRow(
                Phrase.of("services.title." + title), answer, ground, Optional.empty());
    }

    /// Returns how long ago the evidence was read; an empty text for the current state.
    public Phrase age(Instant now) {
        return at.map(asked ->
                        Phrase.of(
                                "services.age",
                                Math.max(0, Duration.between(asked, now).toSeconds())))
                .orElse(Phrase.verbatim(""));
    }
}
