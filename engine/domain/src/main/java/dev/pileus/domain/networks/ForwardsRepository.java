package dev.pileus.domain.networks;

import dev.pileus.api.Json;
import dev.pileus.api.NetworkForward;
import dev.pileus.api.NetworkForward.ForwardUpdate;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.database.Row;
import dev.pileus.domain.Revision;
import dev.pileus.domain.definitions.Definition;
import java.util.List;

/// Reads and writes the table `networks_forwards`. Each write increments the network's revision, so
/// that a concurrent change of the network or its forwards conflicts and is validated again.
final class ForwardsRepository {
    private ForwardsRepository() {}

    /// Returns the forwards of all members on a network, in the order of their creation. Networks
    /// of different projects never share a name.
    static List<NetworkForward> of(Reader reader, String network) {
        return reader.select(
                        """
                        SELECT f.listen_address, f.settings, nodes.name AS location
                        FROM networks_forwards f
                            JOIN networks ON networks.id = f.network_id
                            JOIN nodes ON nodes.id = f.node_id
                        WHERE networks.name = ? ORDER BY f.id\
                        """,
                        network)
                .list(ForwardsRepository::forward);
    }

    private static NetworkForward forward(Row row) {
        var settings = Json.mapper().readValue(row.text("settings"), ForwardUpdate.class);
        return new NetworkForward(
                settings.description(),
                settings.config(),
                settings.ports(),
                row.text("listen_address"),
                row.text("location"));
    }

    /// Returns whether a member has a forward with this listen address, on any network.
    static boolean listens(Reader reader, long member, String address) {
        return !reader.select(
                        "SELECT id FROM networks_forwards WHERE node_id = ? AND listen_address = ?",
                        member,
                        address)
                .isEmpty();
    }

    /// Returns the values that the other networks have for a key such as `ipv4.address`: subnets in
    /// CIDR notation, or keywords such as `none`.
    static List<String> otherSubnets(Reader reader, Definition network, String key) {
        return reader.select(
                        "SELECT value FROM networks_config WHERE key = ? AND network_id != ?",
                        key,
                        network.id())
                .list(row -> row.text("value"));
    }

    static Batch insert(Definition network, long member, NetworkForward forward) {
        return claim(network)
                .one(
                        """
                        INSERT OR IGNORE INTO networks_forwards (network_id, node_id, listen_address, settings)
                        VALUES (?, ?, ?, ?)\
                        """,
                        network.id(),
                        member,
                        forward.listenAddress(),
                        settings(forward))
                .build();
    }

    static Batch update(Definition network, long member, NetworkForward forward) {
        return claim(network)
                .one(
                        "UPDATE networks_forwards SET settings = ? WHERE node_id = ? AND listen_address = ?",
                        settings(forward),
                        member,
                        forward.listenAddress())
                .build();
    }

    static Batch delete(Definition network, long member, String address) {
        return claim(network)
                .run(
                        "DELETE FROM networks_forwards WHERE node_id = ? AND listen_address = ?",
                        member,
                        address)
                .build();
    }

    private static Batch.Builder claim(Definition network) {
        return Batch.builder()
                .add(new Revision("networks", network.id(), network.revision()).next());
    }

    private static String settings(NetworkForward forward) {
        return Json.mapper().writeValueAsString(forward.writable());
    }
}
