package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import dev.pileus.database.Batch;
import dev.pileus.database.Database.Query;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.database.Reader;
import dev.pileus.database.Rows;
import dev.pileus.database.Statement;
import dev.pileus.database.raft.LeaderClient.RequestTimeout;
import dev.pileus.database.raft.codec.ByteReader;
import dev.pileus.database.raft.codec.ByteWriter;
import dev.pileus.database.raft.codec.Entry;
import dev.pileus.database.raft.codec.EntryCodec;
import dev.pileus.database.raft.codec.RowsCodec;
import dev.pileus.database.raft.codec.Values;
import dev.pileus.database.raft.wire.RequestKind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Reads through members that have a replica, for one that has none.
final class RemoteReader {
    private static final Duration ATTEMPT = Duration.ofSeconds(4);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final RaftSettings settings;
    private final RaftCalls calls;
    private final GroupSignal signal;
    private final RequestTimeout timeout;
    private volatile OptionalLong favourite = OptionalLong.empty();

    RemoteReader(RaftSettings settings, RaftCalls calls, GroupSignal signal) {
        this.settings = settings;
        this.calls = calls;
        this.signal = signal;
        this.timeout = new RequestTimeout(settings.timing());
    }

    /// Returns the deadline for finding a database member, for a read that starts at this instant.
    Deadline deadline() {
        return timeout.begin();
    }

    /// Runs a query by sending each of its selects to a member that has a replica. A later select
    /// may see newer data than an earlier one, but never older data: if another member has to take
    /// over, whose replica may lag, the query begins again.
    ///
    /// @param atLeast the log index that the answering member must have applied
    <T> T read(Query<T> query, long atLeast, Deadline deadline) {
        while (true) {
            try {
                return query.ask(new OneReplica(atLeast, deadline));
            } catch (ReplicaChangedException changed) {
                if (deadline.passed()) {
                    throw new NoLeaderException(
                            "no database member answered a whole query in time");
                }
            }
        }
    }

    /// Sends a request to the database members in turn until one answers, starting with the one
    /// that answered last.
    ByteReader ask(RequestKind kind, byte[] content, Duration attempt, Deadline deadline) {
        return ask(kind, content, attempt, deadline, OptionalLong.empty()).content();
    }

    private record Reply(long member, ByteReader content) {}

    /// Sends a request to the database members in turn, starting with `first` if it is present.
    private Reply ask(
            RequestKind kind,
            byte[] content,
            Duration attempt,
            Deadline deadline,
            OptionalLong first) {
        var reason = "none is known";
        @Nullable IOException cause = null;
        do {
            for (var member : candidates(first.isPresent() ? first : favourite)) {
                if (cause != null && deadline.passed()) {
                    // Tries no further member after the deadline: a call with a zero timeout would
                    // close a healthy channel.
                    break;
                }
                try {
                    var reply = calls.call(member, kind, content, deadline.atMost(attempt));
                    favourite = OptionalLong.of(member);
                    timeout.answered();
                    return new Reply(member, reply);
                } catch (IOException e) {
                    reason = String.valueOf(e.getMessage());
                    cause = e;
                }
            }
            timeout.missed();
            signal.await(deadline.atMost(PAUSE));
        } while (!deadline.passed() && !Thread.currentThread().isInterrupted());
        throw new NoLeaderException("no database member answered in time: " + reason, cause);
    }

    void rehearse(Batch batch) {
        var content = EntryCodec.encode(new Entry.Write(0, 0, 0, batch));
        var in = ask(RequestKind.REHEARSE, content, ATTEMPT, deadline());
        if (!in.flag()) {
            throw new DatabaseException(in.text());
        }
    }

    private List<Long> candidates(OptionalLong first) {
        var members = new ArrayList<>(settings.peers().databaseMembers());
        members.remove(settings.member());
        first.ifPresent(member -> {
            if (members.remove(member)) {
                members.addFirst(member);
            }
        });
        return members;
    }

    /// Sends the selects of one run of a query to one member.
    private final class OneReplica implements Reader {
        private final long atLeast;
        private final Deadline deadline;
        private OptionalLong member = OptionalLong.empty();

        OneReplica(long atLeast, Deadline deadline) {
            this.atLeast = atLeast;
            this.deadline = deadline;
        }

        @Override
        public Rows select(String sql, @Nullable Object... arguments) {
            var out = new ByteWriter().number(atLeast).text(sql);
            Values.encode(out, Statement.of(sql, arguments).arguments());
            // The deadline limits the search for a member, not a query that keeps getting answers.
            var limit = member.isPresent() ? deadline.orLater(Deadline.in(ATTEMPT)) : deadline;
            var reply = ask(RequestKind.QUERY, out.toBytes(), ATTEMPT, limit, member);
            if (member.orElse(reply.member()) != reply.member()) {
                throw new ReplicaChangedException();
            }
            member = OptionalLong.of(reply.member());
            var in = reply.content();
            if (!in.flag()) {
                throw new DatabaseException(in.text());
            }
            return RowsCodec.decode(in);
        }
    }

    /// Thrown if two selects of a query were answered by different members.
    private static final class ReplicaChangedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
