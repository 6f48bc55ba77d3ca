package dev.pileus.domain.instances.rules;

import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.networks.InstanceNics;
import dev.pileus.domain.networks.StaticLease;
import java.util.List;
import java.util.Set;

/// Reads the NICs of instances from the database, for their networks.
public final class StoredNics implements InstanceNics {
    private final Database database;
    private final ThisMember self;

    public StoredNics(Database database, ThisMember self) {
        this.database = database;
        this.self = self;
    }

    @Override
    public List<StaticLease> staticLeases(String network) {
        return database.read(reader -> BridgedNics.staticLeases(reader, network));
    }

    @Override
    public Set<String> hardwareAddresses(String network, boolean everywhere) {
        return BridgedNics.hardwareAddresses(
                database.read(reader ->
                        everywhere ? Instances.all(reader) : Instances.on(reader, self.id())),
                network);
    }

    @Override
    public Set<Long> instanceIds(boolean everywhere) {
        return Set.copyOf(
                database.read(reader ->
                        reader.select(
                                        "SELECT id FROM instances WHERE ? OR node_id = ?",
                                        everywhere ? 1 : 0,
                                        self.id())
                                .list(row -> row.number("id"))));
    }
}
