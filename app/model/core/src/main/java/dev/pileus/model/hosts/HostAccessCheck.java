package dev.pileus.model.hosts;

import dev.pileus.base.Deadline;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/// Tests the host access with one login for each member, and changes nothing.
public final class HostAccessCheck {
    /// Outlasts the ten seconds that `ssh` waits for a connection, so that it can give the reason.
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(15);

    /// No login begins later than this after the first.
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(30);

    private static final String BY_SUDO = "pileus-by-sudo";

    /// What the test has shown for a member, the worst first.
    public enum Kind {
        FAILED(Tone.DANGER),
        UNTESTED(Tone.CAUTION),
        BY_HAND(Tone.NEUTRAL),
        WORKS(Tone.OK);

        private final Tone tone;

        Kind(Tone tone) {
            this.tone = tone;
        }

        public Tone tone() {
            return tone;
        }
    }

    /// The result for one member, with a sentence that says how it was reached or why not.
    public record Result(String member, Kind kind, Phrase text) {

        public static final Comparator<Result> WORST_FIRST =
                Comparator.comparing(Result::kind).thenComparing(Result::member);
    }

    private final Hosts hosts;
    private final Deadline end;

    HostAccessCheck(Hosts hosts, Deadline end) {
        this.hosts = hosts;
        this.end = end;
    }

    /// Tests the members in about their given order; blocks for at most 45 seconds.
    ///
    /// @param progress receives each result at once, on any thread
    /// @return a result for each member, the worst first
    public static List<Result> run(Hosts hosts, List<HostTarget> members, Consumer<Result> progress)
            throws InterruptedException {
        return new HostAccessCheck(hosts, Deadline.in(CHECK_TIMEOUT)).run(members, progress);
    }

    List<Result> run(List<HostTarget> members, Consumer<Result> progress)
            throws InterruptedException {
        var results = new ConcurrentLinkedQueue<Result>();
        Consumer<Result> keep = results::add;
        new HostRound(hosts, "[ -z \"$SUDO_USER\" ] || echo " + BY_SUDO, LOGIN_TIMEOUT, end)
                .run(
                        members,
                        (member, answer) ->
                                keep.andThen(progress).accept(result(member.name(), answer)));
        return results.stream().sorted(Result.WORST_FIRST).toList();
    }

    /// Counts the members for which the access works, of those that are not handled by hand.
    public static Remark summary(List<Result> results) {
        var asked =
                results.stream().map(Result::kind).filter(kind -> kind != Kind.BY_HAND).toList();
        var worst = asked.stream().min(Comparator.naturalOrder()).orElse(Kind.BY_HAND);
        return new Remark(
                worst.tone,
                Phrase.of(
                        "services.test.summary",
                        Collections.frequency(asked, Kind.WORKS),
                        asked.size()));
    }

    private static Result result(String member, HostRound.Answer answer) {
        return switch (answer) {
            case HostRound.Answer.Printed(var output) ->
                    new Result(
                            member,
                            Kind.WORKS,
                            Phrase.of(
                                    output.contains(BY_SUDO)
                                            ? "services.test.sudo"
                                            : "services.test.root"));
            case HostRound.Answer.Failed(var failure) ->
                    new Result(member, Kind.FAILED, failure.summary());
            case HostRound.Unasked.BY_HAND ->
                    new Result(member, Kind.BY_HAND, Phrase.of("services.test.byHand"));
            case HostRound.Unasked.SPARED ->
                    new Result(member, Kind.UNTESTED, Phrase.of("services.test.spared"));
            case HostRound.Unasked.LATE ->
                    new Result(member, Kind.UNTESTED, Phrase.of("services.test.late"));
        };
    }
}
