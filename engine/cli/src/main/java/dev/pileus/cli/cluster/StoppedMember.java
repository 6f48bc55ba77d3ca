package dev.pileus.cli.cluster;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.base.DaemonLock;
import dev.pileus.cli.cluster.MemberList.Entry;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.raft.OfflineRepair;
import dev.pileus.database.raft.RaftRole;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Offline access to a member's databases. Holds the daemon lock until closed, so that the daemon
/// cannot start.
final class StoppedMember implements AutoCloseable {
    private static final int PENDING = 1;

    private final Path stateDirectory;
    private final DaemonLock lock;
    private final LocalMember local;
    private final OfflineRepair repair;

    private StoppedMember(
            Path stateDirectory, DaemonLock lock, LocalMember local, OfflineRepair repair) {
        this.stateDirectory = stateDirectory;
        this.lock = lock;
        this.local = local;
        this.repair = repair;
    }

    /// Takes the daemon lock of a stopped member and opens its databases.
    ///
    /// @throws CommandException if the directory contains no member, or its daemon is running
    static StoppedMember open(Path stateDirectory) {
        var lock = DaemonLock.take(stateDirectory);
        try {
            var local = LocalMember.open(stateDirectory);
            return new StoppedMember(
                    stateDirectory, lock, local, OfflineRepair.open(global(stateDirectory)));
        } catch (DatabaseException e) {
            lock.close();
            throw new CommandException(String.valueOf(e.getMessage()), e);
        } catch (CommandException e) {
            lock.close();
            throw e;
        }
    }

    boolean hasReplica() {
        return repair.hasReplica();
    }

    /// Returns all members if this member has a replica, otherwise only the voters and stand-bys.
    MemberList members() {
        var holders = local.holders();
        if (!repair.hasReplica()) {
            return new MemberList(holders);
        }
        var known = holders.stream().collect(Collectors.toMap(Entry::id, Function.identity()));
        var roles = repair.roles();
        var members = new ArrayList<>(table(known, roles));
        // Also lists leftover Raft nodes, which have a role but no row in the members table.
        roles.forEach((id, role) -> {
            if (members.stream().noneMatch(member -> member.id() == id)) {
                members.add(new Entry(id, "", "", role));
            }
        });
        members.sort(Comparator.comparingLong(Entry::id));
        return new MemberList(members);
    }

    /// Completes this member's member list from `other`, the list of another member. Voters and
    /// stand-bys keep their locally stored entries; all remaining members are taken from `other`,
    /// with an empty address.
    MemberList extended(MemberList other) {
        var holders = new MemberList(local.holders());
        return new MemberList(
                other.members().stream()
                        .map(member -> holders.find(member.id()).orElse(unknown(member)))
                        .toList());
    }

    /// Returns a copy of a member's entry with an empty address. Used for members that the local
    /// database does not list, so that any address in the edit counts as a change.
    private static Entry unknown(Entry member) {
        return new Entry(member.id(), member.name(), "", member.role());
    }

    private List<Entry> table(Map<Long, Entry> known, Map<Long, RaftRole> roles) {
        var edited = local.edited();
        return repair.read(reader ->
                        reader.select(
                                "SELECT id, name, address FROM nodes WHERE state <> ?", PENDING))
                .list(row -> {
                    var id = row.number("id");
                    var holder = known.get(id);
                    return new Entry(
                            id,
                            row.text("name"),
                            holder == null
                                    ? edited.getOrDefault(id, row.text("address"))
                                    : holder.address(),
                            roles.getOrDefault(id, RaftRole.SPARE));
                });
    }

    OfflineRepair.LogPosition lastEntry() {
        return repair.lastEntry();
    }

    void apply(MemberListEdit edit) {
        local.apply(edit, repair.member());
        if (edit.roles()) {
            var roles = new HashMap<Long, RaftRole>();
            edit.wanted().members().forEach(member -> roles.put(member.id(), member.role()));
            repair.changeRoles(roles);
        }
    }

    /// Makes this member the only voter of a new Raft group.
    ///
    /// @return the ID of the new group
    UUID becomeOnlyVoter(RandomGenerator random) {
        var database = repair.becomeOnlyVoter(random);
        local.becomeOnlyHolder(repair.member());
        return database;
    }

    void follow(UUID database) {
        repair.becomeSpareOf(database);
    }

    /// Copies the global database before a repair.
    ///
    /// @return the path of the copy
    Path backup(String name) {
        var copy = stateDirectory.resolve("database").resolve(name);
        repair.copyTo(copy);
        return copy;
    }

    private static Path global(Path stateDirectory) {
        return stateDirectory.resolve("database/global");
    }

    @Override
    public void close() {
        repair.close();
        local.close();
        lock.close();
    }

    /// Generates timestamped names for the backups made before a repair.
    static final class BackupNames {
        private static final DateTimeFormatter TIME =
                DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

        private BackupNames() {}

        static String name(String reason, Clock clock) {
            return "global.before-" + reason + "-" + TIME.format(clock.instant());
        }
    }
}
