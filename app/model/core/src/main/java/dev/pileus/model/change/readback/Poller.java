package dev.pileus.model.change.readback;

import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks postconditions in rounds until none is open.
///
/// @param stopped whether the user has cancelled; what is then open is not confirmed
public record Poller(@Nullable ServerApi server, Timer timer, BooleanSupplier stopped) {
    private static final Logger LOG = LoggerFactory.getLogger(Poller.class);
    private static final int AT_ONCE = 16;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /// How long a failing read is repeated, even if the postcondition would wait longer.
    private static final Duration UNREADABLE = Duration.ofSeconds(10);

    /// The monotonic clock of the read-back.
    public interface Timer {
        Timer SYSTEM =
                new Timer() {
                    @Override
                    public Duration now() {
                        return Duration.ofNanos(System.nanoTime());
                    }

                    @Override
                    public boolean pause(Duration length) {
                        return Retry.pause(length);
                    }
                };

        Duration now();

        /// Sleeps; returns false if the thread is interrupted.
        boolean pause(Duration length);
    }

    /// A postcondition with the time at which its step ended.
    record Due(Postcondition postcondition, Duration since) {}

    /// Returns the final finding of each postcondition.
    ///
    /// @param activity is told one open finding in each round of a longer wait
    List<ResultFinding> poll(List<Due> due, Consumer<Phrase> activity) {
        var findings = new ArrayList<ResultFinding>();
        settle(due);
        var start = timer.now();
        var open = due;
        while (!open.isEmpty()) {
            var waited = timer.now().minus(start);
            var round = round(open, waited);
            var next = new ArrayList<Due>();
            for (int index = 0; index < open.size(); index++) {
                var one = open.get(index);
                if (round.get(index).open()
                        && waited.compareTo(one.postcondition().timeout()) < 0) {
                    if (next.isEmpty() && waited.compareTo(LONGEST_PAUSE) > 0) {
                        activity.accept(Phrase.of("readback.waiting", round.get(index).text()));
                    }
                    next.add(one);
                } else {
                    findings.add(round.get(index));
                }
            }
            if (!next.isEmpty() && (stopped.getAsBoolean() || !timer.pause(pause(waited)))) {
                var reason = Phrase.of("readback.stopped");
                next.forEach(one -> findings.add(unread(one.postcondition(), reason)));
                break;
            }
            open = next;
        }
        return findings;
    }

    private void settle(List<Due> due) {
        var now = timer.now();
        due.stream()
                .map(one -> one.since().plus(one.postcondition().settling()).minus(now))
                .max(Comparator.naturalOrder())
                .filter(left -> left.isPositive() && !stopped.getAsBoolean())
                .ifPresent(timer::pause);
    }

    /// Returns a pause that grows with the wait, so that a result is seen at most a fifth late.
    private static Duration pause(Duration waited) {
        return Duration.ofMillis(
                Math.clamp(
                        waited.toMillis() / 5, FIRST_PAUSE.toMillis(), LONGEST_PAUSE.toMillis()));
    }

    /// Checks each postcondition once, and returns the findings in the same order.
    List<ResultFinding> round(List<Due> due, Duration waited) {
        var reading = new Reading(server);
        var now = timer.now();
        return due.stream()
                .gather(
                        Gatherers.mapConcurrent(
                                AT_ONCE,
                                one ->
                                        check(
                                                one.postcondition(),
                                                reading.after(now.minus(one.since())),
                                                waited)))
                .toList();
    }

    private static ResultFinding check(
            Postcondition postcondition, Reading reading, Duration waited) {
        try {
            return postcondition.attribute(
                    postcondition.check(reading).orText(postcondition.expected()));
        } catch (ClientException failure) {
            var reason = Phrase.of("readback.failed", cause(failure));
            var finding = unread(postcondition, reason);
            return mayPass(failure) && waited.compareTo(UNREADABLE) < 0 ? finding.soFar() : finding;
        } catch (RuntimeException fault) {
            // The change is made, so its outcome and its undo must not be lost with the check.
            LOG.error("An expected result could not be checked", fault);
            return unread(postcondition, Phrase.verbatim(fault.getClass().getSimpleName()));
        }
    }

    private static boolean mayPass(ClientException failure) {
        return switch (failure.failure()) {
            case Failure.Refused(var status, _) -> status >= 500;
            case Failure.Unreachable _,
                    Failure.SshFailed _,
                    Failure.ConnectionLost _,
                    Failure.NoAnswer _ ->
                    true;
            default -> false;
        };
    }

    private static Phrase cause(ClientException failure) {
        return switch (failure.failure()) {
            case Failure.NoAnswer _, Failure.ConnectionLost _ ->
                    Phrase.of("activity.lost.noAnswer");
            case Failure.Unreachable _, Failure.SshFailed _ ->
                    Phrase.of("activity.lost.unreachable");
            default -> Phrase.verbatim(failure.reason());
        };
    }

    static ResultFinding unread(Postcondition postcondition, Phrase reason) {
        return postcondition.attribute(ResultFinding.unchecked(postcondition.expected(), reason));
    }

    /// Reads the baselines of postconditions, and returns what to check after the change.
    List<Postcondition> withBaselines(List<Postcondition> postconditions) {
        var rounds = List.of(new Reading(server), new Reading(server));
        return postconditions.stream()
                .gather(Gatherers.mapConcurrent(AT_ONCE, one -> withBaseline(one, rounds)))
                .toList();
    }

    /// Tries each round in turn, since a baseline cannot be read later. A timeout is not repeated,
    /// which would delay the change.
    private Postcondition withBaseline(Postcondition postcondition, List<Reading> rounds) {
        try {
            return postcondition.withBaseline(rounds.getFirst());
        } catch (ClientException failure) {
            boolean again =
                    rounds.size() > 1
                            && mayPass(failure)
                            && !(failure.failure() instanceof Failure.NoAnswer)
                            && timer.pause(FIRST_PAUSE);
            return again
                    ? withBaseline(postcondition, rounds.subList(1, rounds.size()))
                    : new WithoutBaseline(postcondition, cause(failure));
        }
    }

    /// A postcondition whose baseline could not be read. It can differ, but never holds.
    private record WithoutBaseline(Postcondition stated, Phrase reason) implements Postcondition {
        @Override
        public Phrase expected() {
            return stated.expected();
        }

        @Override
        public ResultFinding attribute(ResultFinding finding) {
            return stated.attribute(finding);
        }

        @Override
        public ResultFinding check(Reading now) {
            var finding = stated.check(now);
            return finding.isProblem()
                    ? finding
                    : unread(stated, Phrase.of("readback.noBaseline", reason));
        }
    }

    /// A postcondition of a completed step, whose finding concerns the step's row.
    record OfStep(Object step, Postcondition stated) implements Postcondition {
        @Override
        public Phrase expected() {
            return stated.expected();
        }

        @Override
        public ResultFinding check(Reading now) {
            return stated.check(now);
        }

        @Override
        public ResultFinding attribute(ResultFinding finding) {
            return stated.attribute(finding).inRow(step);
        }

        @Override
        public Duration settling() {
            return stated.settling();
        }

        @Override
        public Duration timeout() {
            return stated.timeout();
        }
    }

    /// A postcondition whose finding no reading changes.
    record Known(Phrase expected, ResultFinding finding) implements Postcondition {
        @Override
        public ResultFinding check(Reading now) {
            return finding;
        }
    }
}
