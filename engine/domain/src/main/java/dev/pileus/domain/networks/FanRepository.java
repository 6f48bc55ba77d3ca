package dev.pileus.domain.networks;

import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.networks.FanDriver.FanPeers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;

/// Stores the underlay address and the leased host names that each member publishes for a fan
/// network (decision 0044). Networks are identified by name, which is unique across projects.
final class FanRepository {
    private static final String NETWORK = "(SELECT id FROM networks WHERE name = ?)";

    /// Selects the published host names of a fan network that DNS may resolve. An instance's name
    /// is accepted only from the member that hosts the instance, so neither a lease left on a dead
    /// member nor a guest that claims the name can take it over. An instance in the network's own
    /// project takes precedence over those of other projects.
    private static final String NAMES =
            """
            WITH owners AS MATERIALIZED (
                SELECT lower(instances.name) AS name, node_id,
                    rank() OVER (
                        PARTITION BY lower(instances.name)
                        ORDER BY instances.project_id = networks.project_id DESC) AS place
                FROM instances, networks WHERE networks.name = ?)
            SELECT node_id, name, address FROM networks_fan_names
            WHERE network_id = (SELECT id FROM networks WHERE name = ?)
                AND (name NOT IN (SELECT name FROM owners)
                    OR (name, node_id) IN (SELECT name, node_id FROM owners WHERE place = 1))
            ORDER BY node_id\
            """;

    private final Database database;
    private final ThisMember self;

    FanRepository(Database database, ThisMember self) {
        this.database = database;
        this.self = self;
    }

    /// Returns the underlay address and host names that this member has published for a fan
    /// network; empty if it has published nothing yet.
    Optional<Announcement> own(String network) {
        return database.read(reader -> own(reader, network));
    }

    private Optional<Announcement> own(Reader reader, String network) {
        var names = new HashMap<String, String>();
        reader.select(
                        "SELECT name, address FROM networks_fan_names WHERE node_id = ? AND network_id = "
                                + NETWORK,
                        self.id(),
                        network)
                .forEach(row -> names.put(row.text("name"), row.text("address")));
        return Optional.ofNullable(addresses(reader, network).get(self.id()))
                .map(address -> new Announcement(address, names));
    }

    private static Map<Long, String> addresses(Reader reader, String network) {
        var addresses = new HashMap<Long, String>();
        reader.select(
                        "SELECT node_id, address FROM networks_fan_members WHERE network_id = "
                                + NETWORK,
                        network)
                .forEach(row -> addresses.put(row.number("node_id"), row.text("address")));
        return addresses;
    }

    /// Replaces the underlay address and host names that this member has published for a fan
    /// network. Writes nothing if the network or the member has been deleted.
    void publish(String network, Announcement own) {
        var member = self.id();
        var batch =
                Batch.builder()
                        .run(
                                "DELETE FROM networks_fan_names WHERE node_id = ? AND network_id = "
                                        + NETWORK,
                                member,
                                network)
                        .run(
                                """
                                INSERT OR REPLACE INTO networks_fan_members (network_id, node_id, address)
                                SELECT networks.id, nodes.id, ? FROM networks, nodes
                                WHERE networks.name = ? AND nodes.id = ?\
                                """,
                                own.address(),
                                network,
                                member);
        own.names()
                .forEach((name, address) ->
                        batch.run(
                                "INSERT INTO networks_fan_names (network_id, node_id, name, address)"
                                        + " SELECT network_id, node_id, ?, ? FROM networks_fan_members"
                                        + " WHERE node_id = ? AND network_id = "
                                        + NETWORK,
                                name,
                                address,
                                member,
                                network));
        database.change(reader -> batch.build());
    }

    /// Returns the underlay addresses and host names of the other members of a fan network,
    /// including offline members, whose instances may still run. Skips addresses outside the
    /// current underlay or the member's overlay subnet.
    FanPeers peers(String network, Fan fan) {
        return database.read(reader -> {
            var addresses = addresses(reader, network);
            addresses.values().removeIf(address -> !fan.underlay().contains(address));
            addresses.remove(self.id());
            var names = new HashMap<String, String>();
            var local = new HashSet<String>();
            for (var row : reader.select(NAMES, network, network)) {
                var member = addresses.get(row.number("node_id"));
                if (row.number("node_id") == self.id()) {
                    local.add(row.text("name"));
                } else if (member != null && fan.subnet(member).contains(row.text("address"))) {
                    names.putIfAbsent(row.text("name"), row.text("address"));
                }
            }
            names.keySet().removeAll(local);
            return new FanPeers(new HashSet<>(addresses.values()), names);
        });
    }

    /// The addresses that a member publishes to the other members of a fan network.
    ///
    /// @param address the member's address in the underlay
    /// @param names the addresses that it has leased by DHCP, by host name in lower case
    record Announcement(String address, Map<String, String> names) {
        Announcement {
            names = Map.copyOf(names);
        }
    }
}
