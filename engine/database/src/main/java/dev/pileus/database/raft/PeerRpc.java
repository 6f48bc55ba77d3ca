package dev.pileus.database.raft;

import dev.pileus.database.raft.ratis.VoteResponder;
import dev.pileus.database.raft.wire.ChannelClients;
import dev.pileus.database.raft.wire.RequestKind;
import dev.pileus.database.raft.wire.WireException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.protocol.RaftServerProtocol;

/// Sends Ratis' RPCs over the member channels. Incoming RPCs arrive through [#answer].
final class PeerRpc implements RaftServerRpc {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final RpcType type;
    private final ChannelClients links;
    private final VoteResponder votes;

    PeerRpc(RpcType type, ChannelClients links, VoteResponder votes) {
        this.type = type;
        this.links = links;
        this.votes = votes;
    }

    /// Dispatches another member's RPC to Ratis. Vote requests go to [VoteResponder] instead.
    static byte[] answer(RaftServerProtocol target, RequestKind kind, byte[] content)
            throws IOException {
        return switch (kind) {
            case START_ELECTION ->
                    target.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(content))
                            .toByteArray();
            case APPEND_ENTRIES ->
                    target.appendEntries(AppendEntriesRequestProto.parseFrom(content))
                            .toByteArray();
            case INSTALL_SNAPSHOT ->
                    target.installSnapshot(InstallSnapshotRequestProto.parseFrom(content))
                            .toByteArray();
            default -> throw new WireException(kind + " is no call of Raft's");
        };
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        votes.requireFree(request);
        return RequestVoteReplyProto.parseFrom(
                call(request.getServerRequest(), RequestKind.REQUEST_VOTE, request.toByteArray()));
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(
            StartLeaderElectionRequestProto request) throws IOException {
        return StartLeaderElectionReplyProto.parseFrom(
                call(
                        request.getServerRequest(),
                        RequestKind.START_ELECTION,
                        request.toByteArray()));
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
            throws IOException {
        return AppendEntriesReplyProto.parseFrom(
                call(
                        request.getServerRequest(),
                        RequestKind.APPEND_ENTRIES,
                        request.toByteArray()));
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
            throws IOException {
        return InstallSnapshotReplyProto.parseFrom(
                call(
                        request.getServerRequest(),
                        RequestKind.INSTALL_SNAPSHOT,
                        request.toByteArray()));
    }

    @Override
    public RpcType getRpcType() {
        return type;
    }

    /// Returns a placeholder address that is never bound: streams arrive on the member's single
    /// port.
    @Override
    public InetSocketAddress getInetSocketAddress() {
        return InetSocketAddress.createUnresolved("localhost", 0);
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        // Does nothing: members are reached by their ids, so no addresses need registering.
    }

    @Override
    public void handleException(RaftPeerId peer, Exception cause, boolean reconnect) {
        // Does nothing: the next call reopens a failed channel.
    }

    @Override
    public void start() {
        // Binds no port: streams arrive on the member's single port.
    }

    @Override
    public void close() {
        // Leaves the member channels open: they belong to the database, which outlives a
        // `RaftServer`.
    }

    private byte[] call(RaftRpcRequestProto request, RequestKind kind, byte[] content)
            throws IOException {
        var member = Long.parseLong(request.getReplyId().toStringUtf8());
        return links.call(member, ChannelClients.Lane.RAFT, kind, content, TIMEOUT);
    }
}
