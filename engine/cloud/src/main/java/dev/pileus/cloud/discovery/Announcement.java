package dev.pileus.cloud.discovery;

import dev.pileus.client.HostAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.jmdns.ServiceInfo;

/// The mDNS announcement of a server that waits in `cloud join`, on one interface. Any host on the
/// LAN can forge it.
///
/// @param id differs for each run of `cloud join`
/// @param address an IP address, and the port
public record Announcement(String id, String name, String version, HostAddress address) {
    static final String TYPE = "_pileus-join._tcp.local.";

    /// Returns the mDNS record, which repeats the address in its text: JmDNS merges the address
    /// records that it hears on different interfaces.
    ///
    /// @param instance a DNS label that is unique on the LAN
    ServiceInfo toService(String instance) {
        var text = Map.of("id", id, "name", name, "version", version, "address", address.host());
        return ServiceInfo.create(TYPE, instance, address.port(), 0, 0, text);
    }

    /// Parses an announcement from an mDNS service record; empty if the record is incomplete, or
    /// its address is not an IP address.
    static Optional<Announcement> of(ServiceInfo service) {
        var id = text(service, "id");
        try {
            var address = new HostAddress(text(service, "address"), service.getPort());
            return address.ip()
                    .filter(_ -> !id.isEmpty())
                    .map(_ ->
                            new Announcement(
                                    id, text(service, "name"), text(service, "version"), address));
        } catch (IllegalArgumentException noAddress) {
            return Optional.empty();
        }
    }

    private static String text(ServiceInfo service, String key) {
        return Objects.requireNonNullElse(service.getPropertyString(key), "");
    }
}
