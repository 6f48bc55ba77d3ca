package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import dev.pileus.database.raft.GroupView.Leadership;
import dev.pileus.database.raft.wire.WireException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/// Confirms that a majority of the voters is in no newer term than the leader. Asks only as many
/// voters as that needs, preferring those that confirmed it last, and all others as soon as one of
/// them fails or is slow. Thread-safe.
final class TermPoll {
    private final LongFunction<CompletableFuture<Long>> terms;
    private final Duration patience;
    private volatile Set<Long> preferred = Set.of();

    /// Creates a poll that asks the voters for their Raft terms through the given function.
    ///
    /// @param terms requests a voter's current term
    /// @param patience how long to wait for an answer before all voters are asked
    TermPoll(LongFunction<CompletableFuture<Long>> terms, Duration patience) {
        this.terms = terms;
        this.patience = patience;
    }

    /// Waits until a majority of the voters has reported a term no newer than the leader's.
    ///
    /// @param known the terms that need not be requested, by member
    /// @throws WireException if no majority has confirmed the leader by the deadline
    void confirm(Leadership leadership, Map<Long, Long> known, Deadline deadline)
            throws WireException, InterruptedException {
        var loyal = new HashSet<>(known.keySet());
        loyal.removeIf(member -> known.getOrDefault(member, Long.MAX_VALUE) > leadership.term());
        if (leadership.isMajority(loyal)) {
            return;
        }
        var unasked = candidates(leadership, known.keySet());
        var answers = new LinkedBlockingQueue<Answer>();
        var open = 0;
        var expected = new HashSet<>(loyal);
        for (; !leadership.isMajority(expected) && !unasked.isEmpty(); open++) {
            expected.add(unasked.getFirst());
            ask(unasked.removeFirst(), leadership, answers);
        }
        while (!leadership.isMajority(loyal)) {
            if (open == 0) {
                throw new WireException("no majority of the voters follows this member");
            }
            var wait = unasked.isEmpty() ? deadline.left() : deadline.atMost(patience);
            var answer = answers.poll(wait.toNanos(), TimeUnit.NANOSECONDS);
            if (answer != null) {
                open--;
            } else if (deadline.passed()) {
                throw new WireException("no majority of the voters answered in time");
            }
            if (answer != null && answer.loyal()) {
                loyal.add(answer.voter());
            } else {
                for (; !unasked.isEmpty(); open++) {
                    ask(unasked.removeFirst(), leadership, answers);
                }
            }
        }
        preferred = Set.copyOf(loyal);
    }

    private Deque<Long> candidates(Leadership leadership, Set<Long> known) {
        var first = preferred;
        var candidates = new ArrayDeque<Long>();
        for (var voter : leadership.voters()) {
            if (known.contains(voter)) {
                continue;
            }
            if (first.contains(voter)) {
                candidates.addFirst(voter);
            } else {
                candidates.addLast(voter);
            }
        }
        return candidates;
    }

    private void ask(long voter, Leadership leadership, BlockingQueue<Answer> answers) {
        var _ =
                terms.apply(voter)
                        .whenComplete((term, fault) ->
                                answers.add(
                                        new Answer(
                                                voter,
                                                fault == null && term <= leadership.term())));
    }

    /// One voter's answer to the leader's request for its term.
    ///
    /// @param loyal false if the voter is in a newer term, or the request failed
    private record Answer(long voter, boolean loyal) {}
}
