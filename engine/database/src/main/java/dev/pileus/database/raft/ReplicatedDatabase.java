package dev.pileus.database.raft;

import dev.pileus.base.Deadline;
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
import java.util.HashMap;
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

    /// Creates a database in an empty folder, with this member as its only voter, and migrates it
    /// to the newest schema version.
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
            database.startWatchers();
            return database;
        } catch (DatabaseException e) {
            database.close();
            throw e;
        }
    }

    /// Joins an existing database as a spare, until the leader assigns a role.
    ///
    /// @param group the id returned by [#group] on any member
    /// @throws DatabaseException if the folder is not empty
    public static ReplicatedDatabase join(RaftSettings settings, UUID group) {
        var folder = new DatabaseFolder(settings.folder());
        folder.create();
        var identity = new ReplicaIdentity(settings.member(), group, false, Map.of());
        identity.write(settings.folder());
        folder.finish();
        return open(settings, identity);
    }

    /// Reopens the database in the folder, in the role that this member last had.
    ///
    /// @throws DatabaseException if the database is missing, in use, damaged, another member's, or
    ///   newer than this program; it is not modified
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
            database.startWatchers();
            return database;
        } catch (DatabaseException e) {
            database.close();
            throw e;
        }
    }

    /// Returns whether a folder holds a completely created database. Does not check its integrity.
    public static boolean isIn(Path folder) {
        return ReplicaIdentity.read(folder).isPresent()
                && !new DatabaseFolder(folder).isUnfinished();
    }

    /// Serves requests on a channel that another member has opened; returns immediately.
    ///
    /// @param from the authenticated id of that member
    public void accept(long from, PeerChannel channel) {
        answering.accept(from, channel);
    }

    /// Returns the id of the database's Raft group, the same on every member; a recovery after the
    /// loss of the majority changes it.
    public UUID group() {
        return lifecycle.group();
    }

    /// Returns this member's database role: voter, stand-by or spare.
    public RaftRole role() {
        return roles().getOrDefault(settings.member(), RaftRole.SPARE);
    }

    /// Returns the roles of the voters and stand-bys by member id, as this member knows them.
    public Map<Long, RaftRole> roles() {
        return lifecycle
                .readable()
                .map(local -> local.node().view().membership().roles())
                .orElseGet(() -> remoteChanges.membership().roles());
    }

    /// Returns the id of the presumed leader, if one is known.
    public OptionalLong leader() {
        return lifecycle
                .readable()
                .map(local -> local.node().view().leader())
                .orElseGet(leaderClient::leader);
    }

    /// Returns whether this member is the leader and ready to serve requests.
    public boolean leads() {
        return lifecycle.current().map(local -> local.node().view().leads()).orElse(false);
    }

    /// Returns how long a request that begins now would look for the leader.
    Duration leaderTimeout() {
        return leaderClient.deadline().left();
    }

    /// Returns the index of the last entry in this member's Raft log.
    long lastLogged() throws IOException {
        return lifecycle.current().orElseThrow().node().view().lastLogged();
    }

    /// Returns the group and log position from which this member recovered the database. Empty if
    /// there was no recovery, and on members that joined the recovered group.
    public Optional<DatabaseOrigin> origin() {
        return lifecycle.origin();
    }

    /// Returns whether a recovered database descends from this one and has all its local writes.
    public boolean isContinuedBy(DatabaseOrigin recovered) {
        return lifecycle.isContinuedBy(recovered);
    }

    /// Calls the listener when the leader or a role may have changed. The listener should query
    /// [#leader], [#leads] and [#roles], and must not block.
    public ChangeSubscription watchLeadership(Runnable listener) {
        lifecycle.watchLeadership(listener);
        return () -> lifecycle.ignoreLeadership(listener);
    }

    /// Changes the members' roles, one voter at a time. Must be called on the leader.
    ///
    /// @param wanted the roles by member id; members not listed become spares
    /// @throws DatabaseException if no voter is listed or a step fails; another call resumes the
    ///   change
    public void assign(Map<Long, RaftRole> wanted) {
        roles.assign(wanted);
    }

    /// Makes another voter the leader.
    ///
    /// @throws DatabaseException if this member is not the leader, or the transfer fails
    public void transferLeadership(long to) {
        roles.transferLeadership(to);
    }

    /// Returns the current version of the database's schema.
    public int schemaVersion() {
        return Math.toIntExact(
                readLatest(reader -> reader.select("PRAGMA user_version"))
                        .only()
                        .number("user_version"));
    }

    /// Returns the schema version of the local replica, which may lag; empty without a readable
    /// one.
    public Optional<Integer> localSchemaVersion() {
        return lifecycle.readable().map(local -> local.replica().schemaVersion());
    }

    /// Migrates the schema to the newest version that all members support. For a member that does
    /// not answer, its announced version is assumed; if it has announced none, the schema is not
    /// migrated.
    ///
    /// @param announced the newest version that each member last reported, by id
    /// @return the resulting schema version
    public int migrate(Map<Long, Integer> announced) {
        var version = schemaVersion();
        var others = new HashMap<>(announced);
        settings.peers().members().forEach(member -> others.putIfAbsent(member, version));
        roles().keySet().forEach(member -> others.putIfAbsent(member, version));
        others.remove(settings.member());
        return schema.bringForward(version, others);
    }

    /// Returns why this member has halted, if it has: for example a disk failure, or a schema that
    /// needs a newer program. The member retries periodically. Listeners of [#watchLeadership] are
    /// notified when it halts or resumes.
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

    /// Transfers leadership to a reachable voter if this member leads, then stops. The files on
    /// disk are kept.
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

    private void startWatchers() {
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
