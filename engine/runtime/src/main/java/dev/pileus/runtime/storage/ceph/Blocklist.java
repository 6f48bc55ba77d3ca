package dev.pileus.runtime.storage.ceph;

import static dev.pileus.runtime.storage.ceph.CephClient.CEPH;

import dev.pileus.api.ApiException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// Adds individual clients to Ceph's OSD blocklist, which bars them from the cluster permanently.
public final class Blocklist {
    /// The expiry of blocklist entries. Ceph stores it as 32-bit seconds, which overflow in 2106.
    private static final Instant END = Instant.parse("2100-01-01T00:00:00Z");

    /// Matches the address of one Ceph client, `IP:PORT/NONCE`. An address without a nonce, or with
    /// 0, would block the whole host.
    private static final Pattern CLIENT =
            Pattern.compile("([\\d.]+|\\[[\\da-fA-F:.]+]):\\d+/[1-9]\\d*");

    private static final Pattern OSD_STATUS =
            Pattern.compile("\"whoami\":\\s*(\\d+)[^}]*?\"newest_map\":\\s*(\\d+)");

    private final CephClient client;

    public Blocklist(CephClient client) {
        this.client = client;
    }

    /// Returns an address as the blocklist spells it, which is without the protocol.
    ///
    /// @throws ApiException 500 if it does not identify one client
    public static String clientAddress(String address) {
        var bare = address.strip().replaceFirst("^(v1|v2|any):", "");
        if (!CLIENT.matcher(bare).matches()) {
            throw new ApiException(
                    500,
                    "The address \"%s\" does not identify one client of Ceph".formatted(address));
        }
        return bare;
    }

    /// Adds a client to the blocklist without waiting. An OSD rejects it once it has the new OSD
    /// map, which it fetches at the latest before serving a client that connects after this call.
    public void add(String address) {
        var seconds = Duration.between(client.host().clock().instant(), END).toSeconds();
        client.run(CEPH, "osd", "blocklist", "add", clientAddress(address), Long.toString(seconds));
    }

    public boolean contains(String address) {
        return isListed(client.query(CEPH, "osd", "dump"), address);
    }

    /// Adds clients to the blocklist, and waits until every OSD that is up rejects them.
    ///
    /// @throws ApiException if that cannot be proved
    public void fence(Collection<String> addresses) {
        addresses.forEach(this::add);
        var map = client.query(CEPH, "osd", "dump");
        for (var address : addresses) {
            if (!isListed(map, address)) {
                throw new ApiException(500, "Ceph has not blocklisted the client " + address);
            }
        }
        var epoch = map.required("epoch").asLong();
        var behind = upOsds(map);
        if (!CephHost.await(
                client.host().patience().multipliedBy(2), () -> haveCaughtUp(behind, epoch))) {
            throw new ApiException(
                    503,
                    "The OSDs %s have not confirmed that they reject the blocklisted client"
                            .formatted(behind));
        }
    }

    /// Removes from `behind` the OSDs that have the OSD map of this epoch or are down, and returns
    /// whether the set is empty.
    private boolean haveCaughtUp(Set<Integer> behind, long epoch) {
        // Queries all OSDs with one command, ignoring its exit code: it fails if any is down, but
        // still prints the status of the rest.
        var answer = client.attempt(CEPH, "tell", "osd.*", "status");
        behind.removeAll(osdsWithMap(answer.output(), epoch));
        if (!behind.isEmpty()) {
            behind.retainAll(upOsds(client.query(CEPH, "osd", "dump")));
        }
        return behind.isEmpty();
    }

    /// Returns the OSDs whose status shows a map of at least this epoch.
    static Set<Integer> osdsWithMap(String statuses, long epoch) {
        return OSD_STATUS
                .matcher(statuses)
                .results()
                .filter(status -> Long.parseLong(status.group(2)) >= epoch)
                .map(status -> Integer.valueOf(status.group(1)))
                .collect(Collectors.toSet());
    }

    private static boolean isListed(JsonNode map, String address) {
        return map.path("blocklist").has(clientAddress(address));
    }

    private static Set<Integer> upOsds(JsonNode map) {
        return map.required("osds")
                .valueStream()
                .filter(osd -> osd.required("up").asInt() == 1)
                .map(osd -> osd.required("osd").asInt())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
