package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import dev.pileus.database.raft.Proposers.Submission;
import dev.pileus.database.raft.wire.RequestKind;
import dev.pileus.database.raft.wire.WireException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/// Implements Raft's ReadIndex: finds the log index that a read must wait for to see every
/// acknowledged write. Costs at most one round trip to the voters and no log entry.
///
/// The leader records its commit index, then collects the voters' terms. If a majority has had the
/// leader's term or an older one since the read began, no other leader had been elected by then, so
/// none can have acknowledged a write before it.
///
/// Ratis 3.3 has its own ReadIndex, but it returned stale data on a partitioned leader.
final class ReadIndex {
    private static final Duration CALL = Duration.ofSeconds(4);

    private final long self;
    private final RaftNode node;
    private final RaftCalls calls;
    private final TermPoll poll = new TermPoll(this::term, Duration.ofMillis(50));
    private final Map<Long, SharedCall<Long>> terms = new ConcurrentHashMap<>();

    ReadIndex(long self, RaftNode node, RaftCalls calls) {
        this.self = self;
        this.node = node;
        this.calls = calls;
    }

    /// Returns the read index. Succeeds only on the leader.
    ///
    /// @param reported Raft terms that members have already reported, by member id; each must have
    ///   been sampled after the database read started
    Submission await(Map<Long, Long> reported, Duration timeout) {
        try {
            var leadership =
                    node.view()
                            .leadership()
                            .orElseThrow(() -> new WireException("this member does not lead"));
            var known = new HashMap<>(reported);
            known.put(self, node.newestTerm());
            poll.confirm(leadership, known, Deadline.in(timeout));
            return new Submission.Done(leadership.committed(), new byte[0]);
        } catch (IOException e) {
            return new Submission.NotNow(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Submission.NotNow("interrupted", e);
        }
    }

    private CompletableFuture<Long> term(long voter) {
        return terms.computeIfAbsent(voter, this::question).begin();
    }

    private SharedCall<Long> question(long voter) {
        return new SharedCall<>(
                "database-term",
                () -> calls.call(voter, RequestKind.TERM, new byte[0], CALL).number());
    }
}
