package dev.pileus.database.raft;

import dev.pileus.base.DurableFiles;
import dev.pileus.database.Database.Query;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.raft.DatabaseFolder.FolderLock;
import dev.pileus.database.raft.ratis.TornTail;
import dev.pileus.database.raft.ratis.VoteResponder;
import dev.pileus.database.sqlite.SqliteFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.apache.ratis.util.FileUtils;

/// Repairs the database of a stopped member when the Raft group cannot recover by itself.
///
/// After the permanent loss of a majority of the voters, call [#becomeOnlyVoter] on exactly one
/// surviving member, the one with the highest [#lastEntry]. Call [#becomeSpareOf] with the new
/// group on all others; the leader then assigns their roles. The new group has a new id, so that
/// lost members that return cannot form the old majority with a survivor.
///
/// If all members are available and stopped, call [#changeRoles] with the same roles on each.
public final class OfflineRepair implements AutoCloseable {
    private final DatabaseFolder folder;
    private final FolderLock lock;
    private ReplicaIdentity identity;

    private OfflineRepair(DatabaseFolder folder, FolderLock lock, ReplicaIdentity identity) {
        this.folder = folder;
        this.lock = lock;
        this.identity = identity;
    }

    /// Locks a database's folder for a repair.
    ///
    /// @throws DatabaseException if there is no database, or a daemon runs on it
    public static OfflineRepair open(Path root) {
        var identity =
                ReplicaIdentity.read(root)
                        .orElseThrow(
                                () -> new DatabaseException("there is no database in " + root));
        return new OfflineRepair(new DatabaseFolder(root), FolderLock.take(root), identity);
    }

    public long member() {
        return identity.member();
    }

    /// Returns whether this member has a replica of the database.
    public boolean hasReplica() {
        return identity.replica();
    }

    /// Runs a query on this member's replica, which may lack the latest acknowledged writes.
    ///
    /// @throws DatabaseException if this member has no replica
    public <T> T read(Query<T> query) {
        if (!identity.replica()) {
            throw noReplica();
        }
        try (var file = SqliteFile.open(Replica.file(folder.prepareLive()))) {
            return file.read(query);
        }
    }

    /// Returns the voters and stand-bys recorded in this member's files.
    public Map<Long, RaftRole> roles() {
        return identity.replica() ? files().roles() : identity.roles();
    }

    /// Returns the position of the last entry in this member's log. The survivor with the highest
    /// position has every acknowledged write that any survivor has.
    ///
    /// @throws DatabaseException if this member has no replica
    public LogPosition lastEntry() {
        if (!identity.replica()) {
            throw noReplica();
        }
        var last = files().last();
        return new LogPosition(last.getTerm(), last.getIndex());
    }

    /// Copies the whole database folder, as a backup before a repair.
    ///
    /// @throws DatabaseException if copying fails; the database is unchanged
    public void copyTo(Path target) {
        try (var paths = Files.walk(folder.root())) {
            for (var path : paths.toList()) {
                // copy the permissions, so that the backup is as private as the original
                Files.copy(
                        path,
                        target.resolve(folder.root().relativize(path).toString()),
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new DatabaseException(
                    "cannot keep a copy of the database, so nothing was done: " + e.getMessage(),
                    e);
        }
    }

    /// Makes this member the only voter of a new group that continues with its data.
    ///
    /// @return the id of the new group
    /// @throws DatabaseException if this member has no replica, or its files cannot be written
    public UUID becomeOnlyVoter(RandomGenerator random) {
        if (!identity.replica()) {
            throw noReplica();
        }
        var group = new UUID(random.nextLong(), random.nextLong());
        var roles = Map.of(identity.member(), RaftRole.VOTER);
        var old = folder.raft(identity.group());
        var fresh = folder.raft(group);
        try {
            // Copies the group's files before it rewrites the identity file, so that an interrupted
            // repair leaves the old group untouched.
            var files = files();
            copy(old, fresh);
            files.write(fresh, roles);
            var last = lastEntry();
            var origin = new DatabaseOrigin(identity.group(), last.term(), last.index());
            identity =
                    new ReplicaIdentity(identity.member(), group, true, roles, Optional.of(origin));
            identity.write(folder.root());
            VoteResponder.forget(folder.root());
            FileUtils.deleteFully(old);
        } catch (IOException | UncheckedIOException e) {
            throw new DatabaseException(
                    "cannot make member %d the only voter: %s"
                            .formatted(identity.member(), e.getMessage()),
                    e);
        }
        return group;
    }

    /// Rewrites the group's membership in this member's files. Every member must be given the same
    /// roles before any of them is started. Does nothing on a member without a replica; a member
    /// that loses its role deletes its replica.
    ///
    /// @throws IllegalArgumentException if the roles include no voter
    public void changeRoles(Map<Long, RaftRole> wanted) {
        var roles = new TreeMap<>(wanted);
        roles.values().removeIf(role -> role == RaftRole.SPARE);
        if (!roles.containsValue(RaftRole.VOTER)) {
            throw new IllegalArgumentException("somebody has to vote");
        }
        if (!identity.replica()) {
            return;
        }
        if (!roles.containsKey(identity.member())) {
            becomeSpareOf(identity.group());
            return;
        }
        try {
            files().write(folder.raft(identity.group()), roles);
        } catch (IOException e) {
            throw new DatabaseException("cannot change the roles: " + e.getMessage(), e);
        }
        identity = identity.with(roles);
        identity.write(folder.root());
    }

    /// Returns whether a recovered database descends from this one and has all its local writes.
    public boolean isContinuedBy(DatabaseOrigin recovered) {
        if (!identity.replica()) {
            return recovered.group().equals(identity.group());
        }
        var last = files().lastWrite();
        return recovered.covers(
                new DatabaseOrigin(identity.group(), last.getTerm(), last.getIndex()));
    }

    /// Makes this member a spare of the new group. Its own copy of the data is deleted.
    public void becomeSpareOf(UUID group) {
        var joins = !group.equals(identity.group());
        identity = new ReplicaIdentity(identity.member(), group, false, Map.of());
        identity.write(folder.root());
        if (joins) {
            try {
                VoteResponder.forget(folder.root());
            } catch (IOException e) {
                throw new DatabaseException("cannot forget an old vote: " + e.getMessage(), e);
            }
        }
        folder.deleteReplica();
    }

    @Override
    public void close() {
        lock.close();
    }

    private RaftFiles files() {
        var group = folder.raft(identity.group());
        try {
            TornTail.cut(group, folder.root(), () -> read(Replica::recorded).getIndex());
        } catch (IOException e) {
            throw new DatabaseException(
                    "the log in " + group + " cannot be read: " + e.getMessage(), e);
        }
        return RaftFiles.read(group);
    }

    private DatabaseException noReplica() {
        return new DatabaseException(
                "member %d has no copy of the database".formatted(identity.member()));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var paths = Files.walk(from)) {
            for (var path : paths.toList()) {
                var target = to.resolve(from.relativize(path).toString());
                if (Files.isDirectory(path)) {
                    Files.createDirectories(target);
                } else {
                    Files.copy(path, target);
                }
            }
        }
        DurableFiles.syncTree(to);
    }

    /// A position in the Raft log, ordered by term and then by index.
    public record LogPosition(long term, long index) implements Comparable<LogPosition> {
        @Override
        public int compareTo(LogPosition other) {
            return term == other.term
                    ? Long.compare(index, other.index)
                    : Long.compare(term, other.term);
        }
    }
}
