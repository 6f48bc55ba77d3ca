package dev.pileus.server.peers;

import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.domain.members.Heartbeats.Heartbeat;
import dev.pileus.domain.members.roles.DatabaseRole;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The cluster state in this member's local database, available without a quorum: its own id and
/// the addresses of the database members.
public final class LocalState {
    private final Database local;

    LocalState(Database local) {
        this.local = local;
    }

    /// This member's id.
    long own() {
        return local.read(reader -> reader.select("SELECT id FROM this_member"))
                .only()
                .number("id");
    }

    /// Returns the last known voters and stand-bys.
    List<Heartbeat.Holder> holders() {
        return local.read(reader ->
                        reader.select("SELECT id, address, role, name FROM raft_nodes ORDER BY id"))
                .list(row ->
                        new Heartbeat.Holder(
                                row.number("id"),
                                row.text("name"),
                                row.text("address"),
                                DatabaseRole.of(row.number("role"))));
    }

    /// Returns the addresses that an administrator edited and the cluster has not yet stored, by
    /// id.
    Map<Long, String> edited() {
        var edited = new HashMap<Long, String>();
        local.read(reader -> reader.select("SELECT id, address FROM edited_addresses"))
                .forEach(row -> edited.put(row.number("id"), row.text("address")));
        return edited;
    }

    /// Deletes the local override of a member's address, set by an administrator, once the cluster
    /// has stored that address or the member is removed.
    void settle(long member) {
        local.write(
                Batch.builder().run("DELETE FROM edited_addresses WHERE id = ?", member).build());
    }

    void remember(List<Heartbeat.Holder> holders) {
        if (!holders.equals(holders())) {
            local.write(rows(holders).build());
        }
    }

    /// Replaces the member id and the database members on a join or leave, and drops the local
    /// overrides of member addresses that an administrator has set.
    public void become(long id, List<Heartbeat.Holder> holders) {
        local.write(
                rows(holders)
                        .run("DELETE FROM edited_addresses")
                        .one("UPDATE this_member SET id = ?", id)
                        .build());
    }

    private static Batch.Builder rows(List<Heartbeat.Holder> holders) {
        var batch = Batch.builder().run("DELETE FROM raft_nodes");
        for (var holder : holders) {
            batch.run(
                    "INSERT INTO raft_nodes (id, address, role, name) VALUES (?, ?, ?, ?)",
                    holder.id(),
                    holder.address(),
                    holder.role().number(),
                    holder.name());
        }
        return batch;
    }
}
