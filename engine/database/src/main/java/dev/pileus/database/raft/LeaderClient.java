package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.database.raft.Proposers.Submission;
import dev.pileus.database.raft.RaftSettings.RaftTiming;
import dev.pileus.database.raft.wire.RequestKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sends proposals and read index requests to the leader, local or remote, and retries until one
/// succeeds or the deadline passes.
final class LeaderClient {
    private static final Duration ATTEMPT = Duration.ofSeconds(4);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final RaftSettings settings;
    private final RaftCalls calls;
    private final GroupSignal signal;
    private final Supplier<Optional<LocalReplica>> local;
    private final Runnable health;
    private final RequestTimeout timeout;
    private volatile OptionalLong hint = OptionalLong.empty();

    /// Creates a client that finds the leader through the local replica or the other members.
    ///
    /// @param health throws if this member has halted
    LeaderClient(
            RaftSettings settings,
            RaftCalls calls,
            GroupSignal signal,
            Supplier<Optional<LocalReplica>> local,
            Runnable health) {
        this.settings = settings;
        this.calls = calls;
        this.signal = signal;
        this.local = local;
        this.health = health;
        this.timeout = new RequestTimeout(settings.timing());
    }

    /// Returns the deadline for a request to the leader that starts at this instant. If a leader is
    /// known, the full timeout applies, since the leader may just be slow. Without one, the timeout
    /// shrinks to one election timeout as the outage lasts, so that requests fail quickly.
    Deadline deadline() {
        return known().isPresent() ? Deadline.in(settings.timing().timeout()) : timeout.begin();
    }

    /// Sends a request to the leader, and retries until it succeeds or the deadline passes.
    ///
    /// @param request called again for each attempt
    /// @throws NoLeaderException after the deadline
    Submission.Done ask(RequestKind kind, Supplier<byte[]> request, Deadline deadline) {
        var reason =
                readableReplica().isPresent()
                        ? "they have no leader"
                        : "no member with the database is known";
        @Nullable Throwable cause = null;
        do {
            for (var member : candidates()) {
                switch (attempt(member, kind, request.get(), deadline)) {
                    case Submission.Done done -> {
                        hint = OptionalLong.of(member);
                        timeout.answered();
                        return done;
                    }
                    case Submission.NotNow(var why, var fault) -> {
                        reason = why;
                        cause = fault;
                    }
                }
                if (deadline.passed()) {
                    break;
                }
            }
            health.run();
            timeout.missed();
            signal.await(deadline.atMost(PAUSE));
        } while (!deadline.passed() && !Thread.currentThread().isInterrupted());
        throw new NoLeaderException(
                "no majority of the database members answered in time: " + reason, cause);
    }

    /// Returns the member that last answered as leader or was last reported as leader.
    OptionalLong leader() {
        return hint;
    }

    void heard(OptionalLong leader) {
        hint = leader;
    }

    private List<Long> candidates() {
        var known = known();
        if (known.isPresent()) {
            return List.of(known.getAsLong());
        }
        if (readableReplica().isPresent()) {
            // Asks no other member: the local Raft server will be the first to learn of a new
            // leader.
            return List.of();
        }
        var others = new ArrayList<>(settings.peers().databaseMembers());
        others.remove(settings.member());
        return others;
    }

    private OptionalLong known() {
        return readableReplica().map(here -> here.node().view().leader()).orElse(hint);
    }

    private Optional<LocalReplica> readableReplica() {
        return local.get().filter(LocalReplica::isReadable);
    }

    private Submission attempt(long member, RequestKind kind, byte[] content, Deadline deadline) {
        var time = deadline.atMost(ATTEMPT);
        if (member == settings.member()) {
            return local.get()
                    .map(here -> perform(here, member, kind, content, time))
                    .orElseGet(() -> new Submission.NotNow("this member has no replica", null));
        }
        try {
            return SubmissionCodec.decode(calls.call(member, kind, content, time), this::heard);
        } catch (IOException e) {
            hint = OptionalLong.empty();
            return new Submission.NotNow(String.valueOf(e.getMessage()), e);
        }
    }

    static Submission perform(
            LocalReplica local, long from, RequestKind kind, byte[] content, Duration timeout) {
        return kind == RequestKind.PROPOSE
                ? local.propose(content, timeout)
                : local.readIndex(ReadRequest.decode(content).terms(from), timeout);
    }

    /// Computes how long a request searches for a member to answer it. The first requests of an
    /// outage wait the full timeout, which outlasts an election. Once that has passed without an
    /// answer, later requests wait only one election timeout, so that a client that makes several
    /// requests fails quickly. Any answer resets this.
    static final class RequestTimeout {
        private static final long NOT_MISSED = Long.MIN_VALUE;

        private final Duration full;
        private final Duration election;
        private final AtomicLong missedSince = new AtomicLong(NOT_MISSED);

        RequestTimeout(RaftTiming timing) {
            this.full = timing.timeout();
            this.election = timing.electionMax();
        }

        Deadline begin() {
            var since = missedSince.get();
            return since == NOT_MISSED
                    ? Deadline.in(full)
                    : new Deadline(since + full.toNanos()).orLater(Deadline.in(election));
        }

        void missed() {
            missedSince.compareAndSet(NOT_MISSED, System.nanoTime());
        }

        void answered() {
            missedSince.set(NOT_MISSED);
        }
    }
}
