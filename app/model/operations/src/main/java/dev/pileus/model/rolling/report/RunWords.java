package dev.pileus.model.rolling.report;

import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// The display names of a rolling maintenance's jobs, steps, statuses, roles and choices.
public final class RunWords {
    public static final Phrase NOTHING = Phrase.verbatim("");

    private static final int MOST_NAMES = 4;

    private RunWords() {}

    /// Returns a heading such as "Update and reboot 5 members".
    public static Phrase title(RollingRequest request) {
        return Phrase.of("rolling.title." + word(request.job()), request.members().size());
    }

    public static Phrase step(Step step) {
        return Phrase.of("rolling.step." + word(step));
    }

    public static Phrase status(StepState.Status status) {
        return Phrase.of("rolling.status." + word(status));
    }

    public static Phrase role(MemberRun.Role role) {
        return Phrase.of("settings.role." + word(role).replace("-", ""));
    }

    /// Returns the label of a choice offered by a paused run; for a retry or a skip, it names the
    /// step.
    public static Phrase choice(Hold hold, Hold.Choice choice) {
        return switch (choice) {
            case RESUME ->
                    Phrase.of(
                            hold.kind() == Hold.Kind.REQUESTED
                                    ? "rolling.choice.resume"
                                    : "rolling.choice.lookAgain");
            case APPROVE ->
                    hold.kind() == Hold.Kind.APPROVAL
                            ? Phrase.of("rolling.choice.approve", names(hold.members()))
                            : Phrase.of("rolling.choice.accept");
            case CONFIRM -> Phrase.of("rolling.choice.confirm");
            case RETRY -> Phrase.of("rolling.choice.retry", step(hold.step()));
            case SKIP -> Phrase.of("rolling.choice.skip", step(hold.step()));
        };
    }

    /// Joins the first few names, and counts the others.
    public static Phrase names(List<String> members) {
        return Phrase.firstOf(members, MOST_NAMES, ", ");
    }

    /// Formats as `6:12`, or as `1:06:12` from an hour on. A negative duration, as after a change
    /// of the clock, is `0:00`.
    public static String clock(Duration duration) {
        var time = duration.isNegative() ? Duration.ZERO : duration;
        return time.toHours() > 0
                ? String.format(
                        Locale.ROOT,
                        "%d:%02d:%02d",
                        time.toHours(),
                        time.toMinutesPart(),
                        time.toSecondsPart())
                : String.format(Locale.ROOT, "%d:%02d", time.toMinutes(), time.toSecondsPart());
    }

    /// Returns a constant as it is written in message keys, ids and options: `update-and-reboot`.
    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
