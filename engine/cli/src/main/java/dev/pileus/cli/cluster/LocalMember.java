package dev.pileus.cli.cluster;

import dev.pileus.cli.base.CommandException;
import dev.pileus.cli.cluster.MemberList.Entry;
import dev.pileus.database.Batch;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.database.raft.RaftRole;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The cluster membership as recorded in a member's local database, `database/local.db`.
final class LocalMember implements AutoCloseable {
    private static final String CLUSTER = "cluster.https_address";
    private static final String HTTPS = "core.https_address";

    private final LocalDatabase database;

    private LocalMember(LocalDatabase database) {
        this.database = database;
    }

    /// Opens the local database, whether or not the daemon is running.
    static LocalMember open(Path stateDirectory) {
        try {
            return new LocalMember(
                    LocalDatabase.existing(stateDirectory.resolve("database/local.db")));
        } catch (DatabaseException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Returns the voters and stand-bys last known to this member.
    List<Entry> holders() {
        return database.read(reader ->
                        reader.select("SELECT id, name, address, role FROM raft_nodes ORDER BY id"))
                .list(row ->
                        new Entry(
                                row.number("id"),
                                row.text("name"),
                                row.text("address"),
                                role(row.number("role"))));
    }

    /// Returns the edited addresses that the global database does not have yet, by member ID.
    Map<Long, String> edited() {
        return database
                .read(reader -> reader.select("SELECT id, address FROM edited_addresses"))
                .list(row -> Map.entry(row.number("id"), row.text("address")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /// Stores the new addresses and roles. If this member's address changes, also updates its
    /// listen addresses.
    void apply(MemberListEdit edit, long own) {
        var batch = Batch.builder().run("DELETE FROM raft_nodes");
        for (var member : edit.wanted().members()) {
            if (member.role() != RaftRole.SPARE) {
                batch.run(
                        "INSERT INTO raft_nodes (id, name, address, role) VALUES (?, ?, ?, ?)",
                        member.id(),
                        member.name(),
                        member.address(),
                        number(member.role()));
            }
        }
        for (var member : edit.moved()) {
            batch.run("DELETE FROM edited_addresses WHERE id = ?", member.id())
                    .run(
                            "INSERT INTO edited_addresses (id, address) VALUES (?, ?)",
                            member.id(),
                            member.address());
        }
        edit.moved().stream()
                .filter(member -> member.id() == own)
                .forEach(member -> batch.add(move(member.address())));
        if (!(database.write(batch.build()) instanceof WriteOutcome.Applied)) {
            throw new CommandException("the member's own database does not take these addresses");
        }
    }

    /// Records this member as the only voter, and forgets all other replicas.
    void becomeOnlyHolder(long own) {
        var batch =
                Batch.builder()
                        .run("DELETE FROM raft_nodes WHERE id <> ?", own)
                        .run("UPDATE raft_nodes SET role = ?", number(RaftRole.VOTER));
        if (!(database.write(batch.build()) instanceof WriteOutcome.Applied)) {
            throw new CommandException("the member's own database does not take its new role");
        }
    }

    private static int number(RaftRole role) {
        return switch (role) {
            case VOTER -> 0;
            case STANDBY -> 1;
            case SPARE -> 2;
        };
    }

    private static RaftRole role(long number) {
        return number == 0 ? RaftRole.VOTER : number == 1 ? RaftRole.STANDBY : RaftRole.SPARE;
    }

    /// Sets `cluster.https_address`, and `core.https_address` too if the two were equal.
    private static Batch move(String address) {
        return Batch.builder()
                .run(
                        """
                        UPDATE config SET value = ? WHERE key = ?
                        AND value = (SELECT value FROM config WHERE key = ?)\
                        """,
                        address,
                        HTTPS,
                        CLUSTER)
                .run("UPDATE config SET value = ? WHERE key = ?", address, CLUSTER)
                .build();
    }

    @Override
    public void close() {
        database.close();
    }
}
