package dev.pileus.database.raft.ratis;

import dev.pileus.base.DurableFiles;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.raft.wire.RequestKind;
import dev.pileus.database.raft.wire.WireException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.function.CheckedSupplier;

/// Answers vote requests when Ratis cannot. In Raft every server answers them, whether or not it
/// knows that it is a voter; the candidate counts the vote only if its own membership lists that
/// voter. Ratis 3.3.1 does not vote as a stand-by, nor before it has seen a membership that lists
/// it. A group that stops while a voter is being added could then never elect a leader, because it
/// needs the vote of a member that has not learned of its promotion.
///
/// Votes granted here are stored in a separate file. Ratis does not know their term, so this class
/// blocks what a server in that term must not do: vote for another candidate or start an election
/// in that term or an older one, or accept a leader of an older term.
public final class VoteResponder {
    private static final String FILE = "vote";

    private final Path folder;
    private volatile Optional<Vote> given;

    /// Loads the stored vote, if there is one.
    ///
    /// @param folder the database folder, which holds the vote file
    /// @throws DatabaseException if the file is damaged: losing a vote could allow two leaders
    public VoteResponder(Path folder) {
        this.folder = folder;
        this.given = read(folder.resolve(FILE));
    }

    /// Deletes the stored vote of a member that moves to another group, whose terms are
    /// independent.
    ///
    /// @param folder the database folder, which holds the vote file
    public static void forget(Path folder) throws IOException {
        Files.deleteIfExists(folder.resolve(FILE));
    }

    private static Optional<Vote> read(Path file) {
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            var words = Files.readString(file).strip().split(" ", 2);
            return Optional.of(new Vote(Long.parseLong(words[0]), words[1]));
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException e) {
            throw new DatabaseException(file + " is damaged and is left as it is", e);
        }
    }

    /// Answers a serialized vote request, delegating to Ratis if it can vote and no stored vote
    /// conflicts.
    public synchronized byte[] answer(RaftServer server, RaftGroupId group, byte[] content)
            throws IOException {
        var request = RequestVoteRequestProto.parseFrom(content);
        var division = server.getDivision(group);
        if (canVote(division)) {
            return isBound(request)
                    ? reply(request, newest(division), division, false)
                    : server.requestVote(request).toByteArray();
        }
        var asked = request.getServerRequest();
        if (!ProtoUtils.toRaftGroupId(asked.getRaftGroupId()).equals(group)) {
            throw new WireException("a vote for another database was asked for");
        }
        var term = newest(division);
        var grants =
                request.getPreVote() ? request.getCandidateTerm() >= term : isFree(request, term);
        if (!grants || isBehind(request, division)) {
            return reply(request, term, division, false);
        }
        if (!request.getPreVote()) {
            keep(new Vote(request.getCandidateTerm(), candidate(request)));
        }
        return reply(request, request.getCandidateTerm(), division, true);
    }

    /// Returns the highest term that this member has voted in or seen.
    public long newest(RaftServer.Division division) {
        return Math.max(division.getInfo().getCurrentTerm(), given.map(Vote::term).orElse(0L));
    }

    /// Passes a leader's request to Ratis, unless its term is older than the stored vote. Such a
    /// leader is rejected with the newer term, which makes it step down.
    ///
    /// @param kind APPEND_ENTRIES or INSTALL_SNAPSHOT
    /// @param ratis passes the request to Ratis and returns its reply
    public byte[] hear(
            RaftServer.Division division,
            RequestKind kind,
            byte[] content,
            CheckedSupplier<byte[], IOException> ratis)
            throws IOException {
        if (canVote(division)) {
            return hearUnlessOlder(division, kind, content, ratis);
        }
        synchronized (this) {
            // Holds the lock that voting takes: the log must not grow between a vote's log
            // comparison and the vote itself.
            return hearUnlessOlder(division, kind, content, ratis);
        }
    }

    private byte[] hearUnlessOlder(
            RaftServer.Division division,
            RequestKind kind,
            byte[] content,
            CheckedSupplier<byte[], IOException> ratis)
            throws IOException {
        var term = given.map(Vote::term).orElse(0L);
        if (division.getInfo().getCurrentTerm() < term) {
            if (kind == RequestKind.APPEND_ENTRIES) {
                var request = AppendEntriesRequestProto.parseFrom(content);
                if (request.getLeaderTerm() < term) {
                    return AppendEntriesReplyProto.newBuilder()
                            .setServerReply(reply(request.getServerRequest(), false))
                            .setTerm(term)
                            .setResult(AppendEntriesReplyProto.AppendResult.NOT_LEADER)
                            .build()
                            .toByteArray();
                }
            } else {
                var request = InstallSnapshotRequestProto.parseFrom(content);
                if (request.getLeaderTerm() < term) {
                    return InstallSnapshotReplyProto.newBuilder()
                            .setServerReply(reply(request.getServerRequest(), false))
                            .setTerm(term)
                            .setResult(InstallSnapshotResult.NOT_LEADER)
                            .build()
                            .toByteArray();
                }
            }
        }
        return ratis.get();
    }

    /// Checks an outgoing vote request, for which Ratis has already voted for itself. If it is
    /// refused, Ratis retries in the next term. Pre-votes always pass.
    ///
    /// @throws WireException if the stored vote is for the same or a newer term
    public void requireFree(RequestVoteRequestProto own) throws WireException {
        var vote = given;
        if (!own.getPreVote() && vote.isPresent() && own.getCandidateTerm() <= vote.get().term()) {
            throw new WireException(
                    "this member has voted in term %d already".formatted(vote.get().term()));
        }
    }

    private static boolean canVote(RaftServer.Division division) {
        var info = division.getInfo();
        return info.getLifeCycleState() == LifeCycle.State.RUNNING
                && info.getCurrentRole() != RaftPeerRole.LISTENER;
    }

    /// Returns whether the stored vote forbids granting a vote request: it is for another candidate
    /// in the request's term, or for a newer term.
    private boolean isBound(RequestVoteRequestProto request) {
        var asked = new Vote(request.getCandidateTerm(), candidate(request));
        return !request.getPreVote()
                && given.filter(vote -> vote.term() >= asked.term())
                        .filter(vote -> !vote.equals(asked))
                        .isPresent();
    }

    private boolean isFree(RequestVoteRequestProto request, long term) {
        var wanted = new Vote(request.getCandidateTerm(), candidate(request));
        return wanted.term() > term || (wanted.term() == term && given.equals(Optional.of(wanted)));
    }

    private static boolean isBehind(RequestVoteRequestProto request, RaftServer.Division division) {
        return TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(last(division)) < 0;
    }

    /// Returns the newest entry in this member's log or state machine.
    private static TermIndex last(RaftServer.Division division) {
        return Stream.of(
                        division.getRaftLog().getLastEntryTermIndex(),
                        division.getStateMachine().getLastAppliedTermIndex())
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(TermIndex.INITIAL_VALUE);
    }

    private static String candidate(RequestVoteRequestProto request) {
        return request.getServerRequest().getRequestorId().toStringUtf8();
    }

    /// Syncs the vote to disk, which must happen before the reply is sent.
    private void keep(Vote vote) throws IOException {
        var fresh = folder.resolve(FILE + ".new");
        Files.writeString(fresh, vote.term() + " " + vote.candidate() + "\n");
        DurableFiles.replace(fresh, folder.resolve(FILE));
        given = Optional.of(vote);
    }

    private static byte[] reply(
            RequestVoteRequestProto request,
            long term,
            RaftServer.Division division,
            boolean granted) {
        return RequestVoteReplyProto.newBuilder()
                .setServerReply(reply(request.getServerRequest(), granted))
                .setTerm(term)
                .setLastEntry(last(division).toProto())
                .build()
                .toByteArray();
    }

    private static RaftRpcReplyProto reply(RaftRpcRequestProto request, boolean success) {
        return RaftRpcReplyProto.newBuilder()
                .setRequestorId(request.getRequestorId())
                .setReplyId(request.getReplyId())
                .setRaftGroupId(request.getRaftGroupId())
                .setCallId(request.getCallId())
                .setSuccess(success)
                .build();
    }

    private record Vote(long term, String candidate) {}
}
