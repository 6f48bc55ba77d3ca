package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.database.raft.Proposers.Submission;
import dev.pileus.database.raft.codec.ByteReader;
import dev.pileus.database.raft.codec.ByteWriter;
import dev.pileus.database.raft.codec.Entry;
import dev.pileus.database.raft.codec.EntryCodec;
import dev.pileus.database.raft.codec.RowsCodec;
import dev.pileus.database.raft.codec.Values;
import dev.pileus.database.raft.wire.ChannelServer;
import dev.pileus.database.raft.wire.ChannelServer.RequestHandler;
import dev.pileus.database.raft.wire.RequestKind;
import dev.pileus.database.raft.wire.WireException;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;

/// Handles the database requests of other members.
final class MemberRequestHandler implements RequestHandler {
    /// How long a proposal, a read index request, a query or a wait for a log index may take;
    /// slightly shorter than the caller's timeout, so that the caller receives the reason for a
    /// failure.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    static final Duration LONG_POLL = Duration.ofSeconds(8);

    private final RaftSettings settings;
    private final RaftCalls calls;
    private final ReplicaLifecycle lifecycle;
    private final ChangeFeed changes;
    private final RoleChange roles;

    MemberRequestHandler(
            RaftSettings settings,
            RaftCalls calls,
            ReplicaLifecycle lifecycle,
            ChangeFeed changes,
            RoleChange roles) {
        this.settings = settings;
        this.calls = calls;
        this.lifecycle = lifecycle;
        this.changes = changes;
        this.roles = roles;
    }

    @Override
    public byte[] answer(long from, RequestKind kind, byte[] content) throws IOException {
        try {
            return switch (kind) {
                case REQUEST_VOTE, START_ELECTION, APPEND_ENTRIES, INSTALL_SNAPSHOT ->
                        local().node().answer(kind, content);
                case PROPOSE, READ_INDEX -> lead(from, kind, calls.open(content));
                case TERM -> {
                    calls.open(content);
                    yield new ByteWriter().number(local().node().newestTerm()).toBytes();
                }
                case QUERY -> query(calls.open(content));
                case REHEARSE -> rehearse(calls.open(content));
                case CHANGES -> changes(calls.open(content));
                case STATUS -> {
                    calls.open(content);
                    yield status().encode();
                }
                case ASSIGN -> {
                    roles.assign(
                            GroupConfiguration.decode(new ByteReader(calls.open(content))).roles());
                    yield new byte[0];
                }
                case START_REPLICA -> {
                    calls.open(content);
                    lifecycle.startReplica();
                    yield new byte[0];
                }
                case STOP_REPLICA -> {
                    lifecycle.stopReplica(
                            GroupConfiguration.decode(new ByteReader(calls.open(content))));
                    yield new byte[0];
                }
            };
        } catch (DatabaseException e) {
            throw new WireException(String.valueOf(e.getMessage()), e);
        }
    }

    private ReplicaStatus status() {
        var newest = settings.migrations().newest();
        return lifecycle
                .current()
                .map(local -> status(local, newest))
                .orElseGet(() ->
                        new ReplicaStatus(
                                false,
                                true,
                                OptionalLong.empty(),
                                GroupConfiguration.NONE,
                                newest,
                                -1));
    }

    private static ReplicaStatus status(LocalReplica local, int newest) {
        var view = local.node().view();
        return new ReplicaStatus(
                view.leads() && view.isMembershipSettled(),
                local.isReadable() && local.node().isWorking() && view.fitsItsRole(),
                view.leader(),
                view.membership(),
                newest,
                local.replica().applied().index());
    }

    private byte[] lead(long from, RequestKind kind, byte[] content) throws WireException {
        var local = local();
        if (kind == RequestKind.PROPOSE) {
            // Validates the entry before proposing it: an undecodable entry in the log would halt
            // every replica.
            EntryCodec.decode(content);
        }
        var submission = LeaderClient.perform(local, from, kind, content, TIMEOUT);
        if (submission instanceof Submission.Done done && !hasApplied(kind, content, done)) {
            local.node().hurry(from, done.index());
        }
        return SubmissionCodec.encode(submission, local.node().view().leader());
    }

    /// Returns whether the caller of a read index request has already applied the returned index.
    private static boolean hasApplied(RequestKind kind, byte[] content, Submission.Done done) {
        return kind == RequestKind.READ_INDEX
                && ReadRequest.decode(content).applied() >= done.index();
    }

    private byte[] query(byte[] content) throws WireException {
        var in = new ByteReader(content);
        var replica = readablePart().replica();
        var out = new ByteWriter();
        replica.applied().await(in.number(), Deadline.in(TIMEOUT));
        var sql = in.text();
        var arguments = Values.array(Values.decode(in));
        try {
            var rows = replica.read(reader -> reader.select(sql, arguments), TIMEOUT);
            RowsCodec.encode(out.flag(true), rows);
        } catch (NoLeaderException e) {
            throw new WireException(String.valueOf(e.getMessage()), e);
        } catch (DatabaseException e) {
            out.flag(false).text(String.valueOf(e.getMessage()));
        }
        var answer = out.toBytes();
        return answer.length > ChannelServer.LARGEST_ANSWER
                // Reports the oversized result as a failed query instead of throwing: after an
                // exception, the caller would repeat the query on the next member.
                ? new ByteWriter().flag(false).text("the answer is too large").toBytes()
                : answer;
    }

    private byte[] rehearse(byte[] content) throws WireException {
        var replica = readablePart().replica();
        if (!(EntryCodec.decode(content) instanceof Entry.Write write)) {
            throw new WireException("only a write can be rehearsed");
        }
        try {
            replica.rehearse(write.batch());
            return new ByteWriter().flag(true).toBytes();
        } catch (DatabaseException e) {
            return new ByteWriter().flag(false).text(String.valueOf(e.getMessage())).toBytes();
        }
    }

    /// Returns the tables changed since a log index. Waits for the index that the request names, if
    /// that is newer; otherwise long-polls for the next change.
    private byte[] changes(byte[] content) throws WireException {
        var in = new ByteReader(content);
        var since = in.number();
        var wanted = in.number();
        var replica = readablePart().replica();
        replica.applied().await(wanted, Deadline.in(TIMEOUT));
        try {
            var timeout = wanted > since ? Duration.ZERO : LONG_POLL;
            var found = changes.since(since, Deadline.in(timeout));
            var out =
                    new ByteWriter()
                            .number(Math.max(found.upTo(), wanted))
                            .number(found.tables().size());
            found.tables().forEach(out::text);
            out.bytes(status().encode());
            return out.toBytes();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WireException("interrupted", e);
        }
    }

    private LocalReplica local() throws WireException {
        return lifecycle
                .current()
                .orElseThrow(() ->
                        new WireException("member %d has no replica".formatted(settings.member())));
    }

    private LocalReplica readablePart() throws WireException {
        lifecycle.checkHealth();
        return lifecycle
                .readable()
                .orElseThrow(() ->
                        new WireException(
                                "member %d has no complete replica".formatted(settings.member())));
    }
}
