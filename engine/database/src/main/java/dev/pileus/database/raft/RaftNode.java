package dev.pileus.database.raft;

import dev.pileus.database.DatabaseException;
import dev.pileus.database.raft.PeerRpcType.Appenders;
import dev.pileus.database.raft.Proposers.Submission;
import dev.pileus.database.raft.ratis.CommitSignal;
import dev.pileus.database.raft.ratis.JmxRegistration;
import dev.pileus.database.raft.ratis.PauseMonitor;
import dev.pileus.database.raft.ratis.TornTail;
import dev.pileus.database.raft.ratis.VoteResponder;
import dev.pileus.database.raft.wire.ChannelClients;
import dev.pileus.database.raft.wire.RequestKind;
import dev.pileus.database.raft.wire.WireException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wraps this member's RaftServer and rebuilds it when the member's role changes (see
/// [GroupView#fitsItsRole]). The caller owns the replica, which stays open during a rebuild.
final class RaftNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
    private static final Duration ADMINISTRATION = Duration.ofSeconds(30);

    private final RaftPeerId self;
    private final RaftGroupId group;
    private final Path folder;
    private final RaftSettings settings;
    private final ChannelClients links;
    private final Replica replica;
    private final NodeEvents events;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private volatile Appenders appenders = new Appenders();
    private volatile RaftServer server;
    private final VoteResponder votes;
    private volatile boolean resting;
    private volatile long heardAt = System.nanoTime();
    private boolean closed;

    private RaftNode(
            RaftSettings settings,
            UUID group,
            Replica replica,
            ChannelClients links,
            NodeEvents events,
            Start start)
            throws IOException {
        this.self = id(settings.member());
        this.group = RaftGroupId.valueOf(group);
        this.folder = settings.folder().resolve("raft");
        this.settings = settings;
        this.links = links;
        this.replica = replica;
        this.events = events;
        this.votes = new VoteResponder(settings.folder());
        this.server = build(start);
    }

    /// Builds and starts the server. Requests from other members, and events, may arrive before
    /// this returns.
    static RaftNode start(
            RaftSettings settings,
            UUID group,
            Replica replica,
            ChannelClients links,
            NodeEvents events,
            Start start) {
        try {
            var folder = new DatabaseFolder(settings.folder());
            TornTail.cut(folder.raft(group), folder.root(), () -> replica.position().getIndex());
            var node = new RaftNode(settings, group, replica, links, events, start);
            node.startServer();
            return node;
        } catch (IOException | RuntimeException e) {
            throw new DatabaseException(
                    "cannot take part in the cluster's database in %s: %s"
                            .formatted(settings.folder(), rootMessage(e)),
                    e);
        }
    }

    byte[] answer(RequestKind kind, byte[] content) throws IOException {
        if (resting) {
            // Refuses the request while the Raft server is closed or being rebuilt, because Ratis
            // would log every such request.
            throw new WireException("this member's part in the database is not running");
        }
        var present = server;
        if (kind == RequestKind.REQUEST_VOTE) {
            return votes.answer(present, group, content);
        }
        if (kind == RequestKind.APPEND_ENTRIES || kind == RequestKind.INSTALL_SNAPSHOT) {
            heardAt = System.nanoTime();
            return votes.hear(
                    present.getDivision(group),
                    kind,
                    content,
                    () -> PeerRpc.answer(present, kind, content));
        }
        return PeerRpc.answer(present, kind, content);
    }

    /// Returns whether the server is stopped, knows no leader, or is a stand-by that has received
    /// nothing for the given duration. Ratis does not detect a lost leader on a stand-by.
    boolean isLeaderless(Duration duration) {
        var view = view();
        return !view.isAlive()
                || view.leader().isEmpty()
                || (view.listens() && System.nanoTime() - heardAt > duration.toNanos());
    }

    /// Returns whether the server is running: neither closed nor being rebuilt.
    boolean isWorking() {
        return !resting && view().isAlive();
    }

    /// Returns a live view of the Raft group as this member's server knows it.
    GroupView view() {
        return new GroupView(self, this::division);
    }

    /// Returns the highest term that this member has seen or voted in.
    ///
    /// @throws IOException while the server is closed or being rebuilt
    long newestTerm() throws IOException {
        if (resting) {
            throw new WireException("this member's part in the database is not running");
        }
        return votes.newest(division());
    }

    /// Submits a log entry and waits until it is applied. Succeeds only on the leader.
    Submission submit(byte[] entry, Duration timeout) {
        var request =
                RaftClientRequest.newBuilder()
                        .setClientId(client)
                        .setServerId(self)
                        .setGroupId(group)
                        .setCallId(calls.incrementAndGet())
                        .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
                        .setType(RaftClientRequest.writeRequestType())
                        .build();
        try {
            var reply = await(server.submitClientRequestAsync(request), timeout);
            return new Submission.Done(
                    reply.getLogIndex(), reply.getMessage().getContent().toByteArray());
        } catch (IOException e) {
            return new Submission.NotNow(String.valueOf(e.getMessage()), e);
        }
    }

    /// Changes the membership and waits for the commit. Succeeds only on the leader.
    ///
    /// @throws IOException if it is refused, or a new member does not catch up in time
    void change(Map<Long, RaftRole> roles) throws IOException {
        var arguments =
                SetConfigurationRequest.Arguments.newBuilder()
                        .setServersInNewConf(peers(roles, RaftRole.VOTER, RaftPeerRole.FOLLOWER))
                        .setListenersInNewConf(
                                peers(roles, RaftRole.STANDBY, RaftPeerRole.LISTENER))
                        .build();
        var request =
                new SetConfigurationRequest(
                        client, self, group, calls.incrementAndGet(), arguments);
        await(server.setConfigurationAsync(request), ADMINISTRATION);
    }

    void transferLeadership(long to, Duration timeout) throws IOException {
        var request =
                new TransferLeadershipRequest(
                        client, self, group, calls.incrementAndGet(), id(to), timeout.toMillis());
        await(server.transferLeadershipAsync(request), timeout.plusSeconds(1));
    }

    /// Steps down to force an election, which this member may win again.
    void stepDown(Duration timeout) throws IOException {
        var request =
                new TransferLeadershipRequest(
                        client, self, group, calls.incrementAndGet(), null, timeout.toMillis());
        await(server.transferLeadershipAsync(request), timeout.plusSeconds(1));
    }

    /// Tells a follower at once that the log is committed up to an index, unless it knows that.
    void hurry(long member, long committed) {
        appenders.hurry(member, committed);
    }

    /// Replaces the Raft server with a new one that starts in the role assigned by the membership.
    synchronized void rebuild() throws IOException {
        if (closed) {
            return;
        }
        LOG.info("Member {} takes up its new role {}", self, view().membership().roles());
        resting = true;
        server.close();
        server = build(Start.REJOIN);
        startServer();
        resting = false;
    }

    private void startServer() throws IOException {
        JmxRegistration.startWithout(server);
        PauseMonitor.stop(server);
        CommitSignal.install(division());
    }

    @Override
    public synchronized void close() {
        closed = true;
        resting = true;
        try {
            server.close();
        } catch (IOException e) {
            LOG.warn("Cannot leave the group in order: {}", e.getMessage());
        }
    }

    private RaftServer build(Start start) throws IOException {
        appenders = new Appenders();
        var peers =
                start == Start.FORM
                        ? List.of(RaftPeer.newBuilder().setId(self).build())
                        : List.<RaftPeer>of();
        return RaftServer.newBuilder()
                .setServerId(self)
                .setGroup(RaftGroup.valueOf(group, peers))
                .setOption(start == Start.FORM ? StartupOption.FORMAT : StartupOption.RECOVER)
                .setProperties(NodeProperties.of(folder, settings, start.alone()))
                .setParameters(PeerRpcType.parameters(links, appenders, votes))
                .setStateMachineRegistry(ignored -> new SqliteStateMachine(replica, events))
                .build();
    }

    private RaftServer.Division division() throws IOException {
        return server.getDivision(group);
    }

    private static RaftClientReply await(
            CompletableFuture<RaftClientReply> pending, Duration timeout) throws IOException {
        try {
            var reply = pending.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            if (!reply.isSuccess()) {
                throw reply.getException() == null
                        ? new WireException("refused without a reason")
                        : reply.getException();
            }
            return reply;
        } catch (ExecutionException e) {
            throw new WireException(rootMessage(e), e);
        } catch (TimeoutException e) {
            throw new WireException("no majority of the voters answered in time", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WireException("interrupted", e);
        }
    }

    private static List<RaftPeer> peers(
            Map<Long, RaftRole> roles, RaftRole role, RaftPeerRole startup) {
        return roles.entrySet().stream()
                .filter(entry -> entry.getValue() == role)
                .map(entry ->
                        RaftPeer.newBuilder()
                                .setId(id(entry.getKey()))
                                .setStartupRole(startup)
                                .build())
                .toList();
    }

    private static RaftPeerId id(long member) {
        return RaftPeerId.valueOf(Long.toString(member));
    }

    private static String rootMessage(Throwable fault) {
        var cause = fault;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage());
    }

    /// How the Raft server starts.
    enum Start {
        /// Creates a new Raft group with this member as its only voter.
        FORM,
        /// Recovers the Raft state from disk, with this member as the only voter.
        ALONE,
        /// Recovers from disk, or starts empty and waits for the leader to add this member.
        REJOIN;

        boolean alone() {
            return this != REJOIN;
        }
    }

    /// Receives the events of the Raft server. Called on Ratis' threads or the applier thread; must
    /// not block.
    interface NodeEvents {
        /// Called when the leader changes, or this member becomes ready as leader.
        void leaderChanged();

        /// Called when a membership entry is applied, including old ones replayed after a start.
        void configurationApplied(long index);

        /// Called when this member can no longer write or apply the log.
        void halted(DatabaseException cause);
    }
}
