package dev.pileus.database.raft;

import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.database.Database.Query;
import dev.pileus.database.Database.TableListener;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.database.DatabaseException.TooLargeException;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.raft.DatabaseFolder.FolderLock;
import dev.pileus.database.raft.Proposers.PendingProposals;
import dev.pileus.database.raft.codec.ByteReader;
import dev.pileus.database.raft.codec.Entry;
import dev.pileus.database.raft.codec.EntryCodec;
import dev.pileus.database.raft.codec.OutcomeCodec;
import dev.pileus.database.raft.wire.ChannelClients;
import dev.pileus.database.raft.wire.ChannelClients.PeerChannel;
import dev.pileus.database.raft.wire.ChannelServer;
import dev.pileus.database.raft.wire.RequestKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/// The database of a cluster, as one member sees it, whatever its role. Safe for use by many
/// threads.
public final class ReplicatedDatabase implements Database {
    private final RaftSettings settings;
    private final GroupSignal signal = new GroupSignal();
    private final ChangeFeed changes = new ChangeFeed();
    private final FolderLock lock;
    private final ChannelClients links;
    private final ReplicaLifecycle lifecycle;
    private final LeaderClient leaderClient;
    private final RemoteReader remote;
    private final RemoteChanges remoteChanges;
    private final DatabaseReads reads;
    private final RemovalWatch removalWatch;
    private final RoleChange roles;
    private final SchemaChange schema;
    private final ChannelServer answering;
    private final PendingProposals pending = new PendingProposals();
    private final long proposer;

    private ReplicatedDatabase(RaftSettings settings, ReplicaIdentity identity) {
        this.settings = settings;
        this.lock = FolderLock.take(settings.folder());
        this.links = new ChannelClients(settings.transport());
        this.lifecycle = new ReplicaLifecycle(settings, identity, links, changes, signal);
        var calls = new RaftCalls(links, identity.group());
        this.leaderClient =
                new LeaderClient(
                        settings, calls, signal, lifecycle::current, lifecycle::checkHealth);
        this.remote = new RemoteReader(settings, calls, signal);
        this.remoteChanges = new RemoteChanges(lifecycle, remote, changes, leaderClient, signal);
        this.reads = new DatabaseReads(lifecycle, leaderClient, remote, remoteChanges);
        this.removalWatch = new RemovalWatch(settings, calls, lifecycle);
        this.roles = new RoleChange(settings.member(), calls, lifecycle, signal);
        this.schema = new SchemaChange(settings.migrations(), calls, this::propose);
        this.answering =
                new ChannelServer(
                        new MemberRequestHandler(settings, calls, lifecycle, changes, roles));
        this.proposer = settings.random().nextLong();
    }

    /// Begins a new database in an empty folder, with this member as its only voter, and brings it
    /// to the newest version.
    ///
    /// @throws DatabaseException if the folder holds something already
    public static ReplicatedDatabase form(RaftSettings settings) {
        var folder = new DatabaseFolder(settings.folder());
        folder.create();
        var random = settings.random();
        var group = new UUID(random.nextLong(), random.nextLong());
        var roles = Map.of(settings.member(), RaftRole.VOTER);
        var identity = new ReplicaIdentity(settings.member(), group, true, roles);
        identity.write(settings.folder());
        var database = new ReplicatedDatabase(settings, identity);
        try {
            database.lifecycle.form();
            database.awaitLeadership();
            database.schema.bringTo(settings.migrations().newest());
            folder.finish();
            database.lookAround();
            return database;
        } catch (DatabaseException e) {
            database.close();
            throw e;
        }
    }

    /// Comes to the database of others, in an empty folder: as a spare, until the leader assigns a
    /// role.
    ///
    /// @param group as [#group] of any member tells
    public static ReplicatedDatabase join(RaftSettings settings, UUID group) {
        var folder = new DatabaseFolder(settings.folder());
        folder.create();
        var identity = new ReplicaIdentity(settings.member(), group, false, Map.of());
        identity.write(settings.folder());
        folder.finish();
        return open(settings, identity);
    }

    /// Goes on with what the folder holds, in whatever role this member had.
    ///
    /// @throws DatabaseException if there is nothing, or it is damaged, another member's, or newer
    ///   than this program: it is left as it is
    public static ReplicatedDatabase reopen(RaftSettings settings) {
        var folder = new DatabaseFolder(settings.folder());
        var identity =
                ReplicaIdentity.read(settings.folder())
                        .filter(there -> !folder.isUnfinished())
                        .orElseThrow(() ->
                                new DatabaseException(
                                        "there is no database in " + settings.folder()));
        if (identity.member() != settings.member()) {
            throw new DatabaseException(
                    "%s is the database of member %d, not of member %d"
                            .formatted(settings.folder(), identity.member(), settings.member()));
        }
        return open(settings, identity);
    }

    private static ReplicatedDatabase open(RaftSettings settings, ReplicaIdentity identity) {
        var database = new ReplicatedDatabase(settings, identity);
        try {
            database.lifecycle.reopen();
            database.lookAround();
            return database;
        } catch (DatabaseException e) {
            database.close();
            throw e;
        }
    }

    /// Whether a folder holds a database, of whatever state, to be reopened.
    public static boolean isIn(Path folder) {
        return ReplicaIdentity.read(folder).isPresent()
                && !new DatabaseFolder(folder).isUnfinished();
    }

    /// Takes over a stream that another member has opened to this one; returns at once.
    ///
    /// @param from who that is, authenticated
    public void accept(long from, PeerChannel channel) {
        answering.accept(from, channel);
    }

    /// The id of the database, the same on every member; a recovery after the loss of the majority
    /// changes it.
    public UUID group() {
        return lifecycle.group();
    }

    /// The role of this member.
    public RaftRole role() {
        return roles().getOrDefault(settings.member(), RaftRole.SPARE);
    }

    /// The voters and stand-bys, as this member knows them.
    public Map<Long, RaftRole> roles() {
        return lifecycle
                .readable()
                .map(local -> local.node().view().membership().roles())
                .orElseGet(() -> remoteChanges.membership().roles());
    }

    /// Where this member supposes the leader.
    public OptionalLong leader() {
        return lifecycle
                .readable()
                .map(local -> local.node().view().leader())
                .orElseGet(leaderClient::leader);
    }

    /// This member is the leader, elected and ready.
    public boolean leads() {
        return lifecycle.current().map(local -> local.node().view().leads()).orElse(false);
    }

    /// Returns how long a request that begins now would look for the leader.
    Duration leaderTimeout() {
        return leaderClient.deadline().left();
    }

    /// The last entry in this member's log.
    long lastLogged() throws IOException {
        return lifecycle.current().orElseThrow().node().view().lastLogged();
    }

    /// Where a recovered database comes from; empty for others, and for members that have followed
    /// it.
    public Optional<DatabaseOrigin> origin() {
        return lifecycle.origin();
    }

    /// Whether a recovered database goes on from this one, and lacks nothing that this member has.
    public boolean isContinuedBy(DatabaseOrigin recovered) {
        return lifecycle.isContinuedBy(recovered);
    }

    /// Calls the listener when the leader or a role may have changed: it looks at [#leader],
    /// [#leads] and [#roles], and returns at once.
    public ChangeSubscription watchLeadership(Runnable listener) {
        lifecycle.watchLeadership(listener);
        return () -> lifecycle.ignoreLeadership(listener);
    }

    /// Gives members their roles, step by step. Only on the leader.
    ///
    /// @param wanted members that it does not name become spares
    /// @throws DatabaseException if a step fails; asking again goes on from there
    public void assign(Map<Long, RaftRole> wanted) {
        roles.assign(wanted);
    }

    /// Makes another voter the leader. Only on the leader.
    public void transferLeadership(long to) {
        roles.transferLeadership(to);
    }

    /// The version of the database's schema.
    public int schemaVersion() {
        return Math.toIntExact(
                readLatest(reader -> reader.select("PRAGMA user_version"))
                        .only()
                        .number("user_version"));
    }

    /// Whether the tables that this member holds are older than its program.
    public boolean hasOlderTables() {
        return lifecycle
                .readable()
                .filter(local -> local.replica().schemaVersion() < settings.migrations().newest())
                .isPresent();
    }

    /// Brings the schema to the newest version that the programs of all members know. A member that
    /// does not answer is taken to know no more than there is.
    ///
    /// @return the version the database has now
    public int migrate() {
        var others = new HashSet<>(settings.peers().members());
        others.addAll(roles().keySet());
        others.remove(settings.member());
        return schema.bringForward(schemaVersion(), others);
    }

    /// Why this member can apply nothing any more, if that has happened: its disk failed, or the
    /// cluster has moved to a newer program. Only a new start helps; [#watchLeadership] tells.
    public Optional<DatabaseException> failure() {
        return lifecycle.failure();
    }

    @Override
    public <T> T read(Query<T> query) {
        return reads.read(query);
    }

    @Override
    public <T> T readStale(Query<T> query) {
        return reads.readStale(query);
    }

    @Override
    public <T> T readLatest(Query<T> query) {
        reads.catchUp(leaderTimeout());
        return read(query);
    }

    @Override
    public void catchUp(Duration timeout) {
        reads.catchUp(timeout);
    }

    @Override
    public WriteOutcome write(Batch batch) {
        var call = pending.begin();
        try {
            return propose(new Entry.Write(proposer, call, pending.floor(), batch));
        } finally {
            pending.end(call);
        }
    }

    @Override
    public void rehearse(Batch batch) {
        lifecycle.checkHealth();
        var here = lifecycle.readable();
        if (here.isPresent()) {
            here.get().replica().rehearse(batch);
        } else {
            remote.rehearse(batch);
        }
    }

    @Override
    public ChangeSubscription watch(TableListener listener) {
        return changes.watch(listener);
    }

    /// Hands leadership over where there is somebody to take it, then stops. What is on the disk
    /// stays.
    @Override
    public void close() {
        roles.handOverBeforeStop();
        removalWatch.close();
        remoteChanges.close();
        answering.close();
        lifecycle.close();
        links.close();
        lock.close();
    }

    private void lookAround() {
        remoteChanges.start();
        removalWatch.start();
    }

    private WriteOutcome propose(Entry entry) {
        lifecycle.checkHealth();
        var content = EntryCodec.encode(entry);
        if (content.length > NodeProperties.ENTRY_BYTES) {
            throw new TooLargeException(
                    "a write of %d bytes is too large: %d is the most"
                            .formatted(content.length, NodeProperties.ENTRY_BYTES));
        }
        var deadline = leaderClient.deadline();
        var done = leaderClient.ask(RequestKind.PROPOSE, () -> content, deadline);
        reads.include(done.index());
        return OutcomeCodec.decode(new ByteReader(done.answer()));
    }

    private void awaitLeadership() {
        if (!signal.await(this::leads, Deadline.in(settings.timing().timeout()))) {
            throw new NoLeaderException("this member could not begin the database");
        }
    }
}
