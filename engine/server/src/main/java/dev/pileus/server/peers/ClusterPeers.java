package dev.pileus.server.peers;

import dev.pileus.database.Database;
import dev.pileus.database.Database.ChangeSubscription;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.raft.ReplicatedDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.members.DatabaseRoles;
import dev.pileus.domain.members.Heartbeats.Heartbeat;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.members.RolesService.RaftMembership;
import dev.pileus.domain.members.roles.DatabaseRole;
import dev.pileus.trust.ClientIdentity;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/// Holds this member's connections to the cluster: the replicated database, the members' addresses,
/// and the TLS and HTTP clients for reaching them. A standalone server uses it with no other
/// members.
public final class ClusterPeers implements AutoCloseable {

    private final LocalState local;
    private final ClusterIdentity identity;
    private final MemberAddresses book;
    private final MemberTls tls;
    private final DatabaseOpener databases;
    private final SwitchedDatabase database;
    private final DatabaseMembership group;
    private final OwnMember here;
    private final MemberHttp http;
    private final CoalescingTask bookkeeping;
    private final MemberTableWatch changes;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    private ClusterPeers(
            Path stateDirectory,
            Path databaseDirectory,
            Database localDatabase,
            ClientIdentity own,
            SecureRandom random) {
        this.local = new LocalState(localDatabase);
        this.identity = new ClusterIdentity(stateDirectory);
        var folders = new DatabaseFolders(databaseDirectory);
        recoverInterruptedJoinOrLeave(folders);
        requireIdentity(stateDirectory);
        this.book = new MemberAddresses(local.holders(), local.edited());
        this.tls = new MemberTls(own, identity.load().orElse(own).fingerprint());
        this.databases = new DatabaseOpener(folders, local, book, tls, random);
        this.database = new SwitchedDatabase(databases.open());
        this.group = new DatabaseMembership(database);
        this.here = new OwnMember(local, database);
        this.http = new MemberHttp(tls);
        this.changes = new MemberTableWatch(database, Duration.ofSeconds(3));
        this.bookkeeping =
                CoalescingTask.start("member-book", database.withoutSwitch(this::refreshAddresses));
    }

    /// Recovers from a join or leave that a daemon exit interrupted, as shown by the set-aside
    /// database or the marker file. In both cases the server becomes standalone.
    private void recoverInterruptedJoinOrLeave(DatabaseFolders folders) {
        if (folders.isJoinUnfinished()) {
            folders.bringBack();
        } else if (folders.isLeavingUnfinished()) {
            folders.deleteCurrent();
        } else {
            requireDatabase(folders.current());
            return;
        }
        local.become(DatabaseOpener.FIRST, List.of());
        identity.delete();
        folders.endLeaving();
    }

    /// Fails if the local state lists members of the cluster's database but the database directory
    /// is missing. Creating a new database would split this member from its cluster and allocate
    /// conflicting ids.
    private void requireDatabase(Path folder) {
        if (!ReplicatedDatabase.isIn(folder) && !local.holders().isEmpty()) {
            throw new DatabaseException(
                    "this member's database is gone from %s: bring it back from a copy. If it is lost, remove this member from its cluster (incus cluster remove NAME --force, on another one) and let it join anew with an empty state directory"
                            .formatted(folder));
        }
    }

    private void requireIdentity(Path stateDirectory) {
        var clustered =
                local.holders().stream()
                        .anyMatch(holder -> !holder.name().equals(ThisMember.STANDALONE));
        if (clustered && identity.load().isEmpty()) {
            throw new DatabaseException(
                    "this member belongs to a cluster, and the cluster's certificate is missing: copy cluster.crt and cluster.key from another member to "
                            + stateDirectory);
        }
    }

    /// Opens the cluster's database, or creates one on the first start.
    ///
    /// @param own the client certificate and key that this member presents to others
    /// @throws DatabaseException if a member's database or the cluster certificate is missing
    public static ClusterPeers open(
            Path stateDirectory,
            Path databaseDirectory,
            Database localDatabase,
            ClientIdentity own,
            SecureRandom random) {
        var peers = new ClusterPeers(stateDirectory, databaseDirectory, localDatabase, own, random);
        // Refreshes the address cache whenever the `nodes` tables change. Never unsubscribes, since
        // the watch ends when the database is closed.
        peers.changes.watch(peers.bookkeeping::ask);
        peers.database.onLeadership(peers.bookkeeping::ask);
        peers.bookkeeping.ask();
        return peers;
    }

    /// The cluster's database.
    public SwitchedDatabase database() {
        return database;
    }

    public OwnMember here() {
        return here;
    }

    /// Returns the identity presented to clients: the cluster's, or the server's own if standalone.
    public ClientIdentity presented() {
        return identity.load().orElse(tls.own());
    }

    /// Returns the database's leader and roles as currently known.
    public DatabaseRoles roles() {
        return group.roles();
    }

    /// Registers a listener for possible changes to members or how they are reached; it must not
    /// block.
    void onMembers(Runnable listener) {
        listeners.add(listener);
        // Also calls the listener when the `nodes` tables change. Never unsubscribes, since the
        // watch ends when the database is closed.
        changes.watch(listener);
    }

    /// Registers a listener for changes of the members' table; it must not block. Edits that leave
    /// names, addresses, states, versions and roles as they were are reported a few seconds late.
    public ChangeSubscription watchMembers(Runnable listener) {
        return changes.watch(listener);
    }

    /// Returns the interface for changing the database's Raft configuration.
    public RaftMembership group() {
        return group;
    }

    public DatabaseOpener databases() {
        return databases;
    }

    public LocalState local() {
        return local;
    }

    public ClusterIdentity identity() {
        return identity;
    }

    /// Returns the cache of member addresses.
    public MemberAddresses book() {
        return book;
    }

    public MemberTls tls() {
        return tls;
    }

    MemberHttp http() {
        return http;
    }

    /// Refreshes the address cache and notifies listeners after a membership or certificate change.
    public void changed() {
        bookkeeping.ask();
        listeners.forEach(Runnable::run);
    }

    /// Returns whether this member's replicated database has the given database id.
    public boolean shares(UUID databaseId) {
        return databaseId.equals(database.current().group());
    }

    /// Stores the voters and stand-bys that the leader reported, in memory and on disk.
    public void told(List<Heartbeat.Holder> holders) {
        book.holders(holders);
        local.remember(holders);
    }

    private void refreshAddresses() {
        try {
            var members = database.read(MembersReader::all);
            book.members(members).forEach(local::settle);
            var roles = group.roles();
            if (!roles.roles().isEmpty()) {
                told(holders(members, roles));
            }
        } catch (DatabaseException e) {
            // Keeps the cached member addresses until the database is reachable again.
        }
    }

    private List<Heartbeat.Holder> holders(List<Member> members, DatabaseRoles roles) {
        return members.stream()
                .filter(member -> roles.of(member.id()) != DatabaseRole.SPARE)
                .map(member ->
                        new Heartbeat.Holder(
                                member.id(),
                                member.name(),
                                book.address(member.id()).orElse(member.address()),
                                roles.of(member.id())))
                .toList();
    }

    @Override
    public void close() {
        changes.close();
        bookkeeping.close();
        database.close();
    }
}
