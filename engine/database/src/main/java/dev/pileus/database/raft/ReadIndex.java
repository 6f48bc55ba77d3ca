package dev.pileus.database.raft;

import dev.pileus.database.raft.Proposers.Submission;
import dev.pileus.database.raft.wire.RequestKind;
import dev.pileus.database.raft.wire.WireException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Implements Raft's ReadIndex: finds the log index that a read must wait for to see every
/// acknowledged write. Costs one round trip to the voters and no log entry.
///
/// The leader records its commit index, then requests the voters' terms. If a majority reports the
/// leader's term or an older one, no other leader had been elected when the round began, so none
/// can have acknowledged a write before it.
///
/// Ratis 3.3.0 has its own ReadIndex, but it returned stale data on a partitioned leader.
final class ReadIndex {
    private static final Duration ROUND = Duration.ofSeconds(4);

    private final long self;
    private final RaftNode node;
    private final RaftCalls calls;
    private final SharedCall<Long> round = new SharedCall<>("database-read-index", this::find);
    private final Map<Long, SharedCall<Long>> terms = new ConcurrentHashMap<>();

    ReadIndex(long self, RaftNode node, RaftCalls calls) {
        this.self = self;
        this.node = node;
        this.calls = calls;
    }

    /// Waits for the read index of the next round. Succeeds only on the leader.
    Submission await(Duration timeout) {
        try {
            var index = round.begin().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            return new Submission.Done(index, new byte[0]);
        } catch (TimeoutException e) {
            return new Submission.NotNow("no majority of the voters answered in time", e);
        } catch (ExecutionException e) {
            return new Submission.NotNow(String.valueOf(e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Submission.NotNow("interrupted", e);
        }
    }

    private long find() throws IOException, InterruptedException {
        var leadership =
                node.view()
                        .leadership()
                        .orElseThrow(() -> new WireException("this member does not lead"));
        var majority = new CompletableFuture<Boolean>();
        Set<Long> loyal = ConcurrentHashMap.newKeySet();
        var answers = new ArrayList<CompletableFuture<?>>();
        for (var voter : leadership.voters()) {
            answers.add(
                    term(voter)
                            .thenAccept(term -> {
                                if (term <= leadership.term()) {
                                    loyal.add(voter);
                                }
                                if (leadership.isMajority(loyal)) {
                                    majority.complete(true);
                                }
                            }));
        }
        var ended =
                CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                        .whenComplete((done, fault) -> majority.complete(false));
        try {
            if (majority.get(ROUND.toNanos(), TimeUnit.NANOSECONDS)) {
                return leadership.committed();
            }
        } catch (ExecutionException | TimeoutException e) {
            throw new WireException("no majority of the voters answered in time", e);
        } finally {
            ended.cancel(false);
        }
        throw new WireException("no majority of the voters follows this member");
    }

    private CompletableFuture<Long> term(long voter) throws IOException {
        return voter == self
                ? CompletableFuture.completedFuture(node.newestTerm())
                : terms.computeIfAbsent(voter, this::question).begin();
    }

    private SharedCall<Long> question(long voter) {
        return new SharedCall<>(
                "database-term",
                () -> calls.call(voter, RequestKind.TERM, new byte[0], ROUND).number());
    }

    /// Coalesces concurrent calls. Each caller gets the result of a call that began after its
    /// request: callers that arrive while one is running share the next.
    static final class SharedCall<T> {
        private final String name;
        private final Callable<T> call;
        private @Nullable CompletableFuture<T> next;
        private boolean running;

        /// @param name of the thread that makes the call
        SharedCall(String name, Callable<T> call) {
            this.name = name;
            this.call = call;
        }

        synchronized CompletableFuture<T> begin() {
            var joined = next;
            if (joined == null) {
                joined = new CompletableFuture<>();
                next = joined;
            }
            if (!running) {
                running = true;
                Thread.ofVirtual().name(name).start(this::run);
            }
            return joined;
        }

        private void run() {
            for (var waiting = take(); waiting != null; waiting = take()) {
                try {
                    waiting.complete(call.call());
                } catch (Exception e) {
                    waiting.completeExceptionally(e);
                }
            }
        }

        private synchronized @Nullable CompletableFuture<T> take() {
            var waiting = next;
            next = null;
            running = waiting != null;
            return waiting;
        }
    }
}
