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

/// Bars single clients from a Ceph cluster for good.
public final class Blocklist {
    /// Ceph keeps the end of an entry in 32 bits of seconds, which overflow in 2106.
    private static final Instant END = Instant.parse("2100-01-01T00:00:00Z");

    /// An address with the number of one client. Without it, or with 0, it stands for the whole
    /// host.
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

    /// Adds a client. An OSD rejects it once it has the new map, which it fetches at the latest
    /// before it serves a client that connects from now on.
    public void add(String address) {
        var seconds = Duration.between(client.host().clock().instant(), END).toSeconds();
        client.run(CEPH, "osd", "blocklist", "add", clientAddress(address), Long.toString(seconds));
    }

    /// Adds clients, and waits until every OSD that is up rejects them.
    ///
    /// @throws ApiException if that cannot be proved
    public void fence(Collection<String> addresses) {
        addresses.forEach(this::add);
        var map = client.query(CEPH, "osd", "dump");
        for (var address : addresses) {
            if (!map.path("blocklist").has(clientAddress(address))) {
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

    /// Removes the OSDs that have the map, or are down by now, and returns whether none is left.
    private boolean haveCaughtUp(Set<Integer> behind, long epoch) {
        // one process asks all; it fails for those that are down, and reports the others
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

    private static Set<Integer> upOsds(JsonNode map) {
        return map.required("osds")
                .valueStream()
                .filter(osd -> osd.required("up").asInt() == 1)
                .map(osd -> osd.required("osd").asInt())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
