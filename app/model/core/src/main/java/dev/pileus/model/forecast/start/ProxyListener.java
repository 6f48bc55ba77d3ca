package dev.pileus.model.forecast.start;

import dev.pileus.api.Flags;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The TCP or UDP sockets that a proxy device opens on its host.
///
/// @param text as in the device's `listen`, such as `tcp:0.0.0.0:80,8000-8010`
public record ProxyListener(String text, String protocol, String host, List<PortRange> ports) {
    private static final Pattern ADDRESS = Pattern.compile("(tcp|udp):(.*):([^:]+)");
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");
    private static final Set<String> WILDCARDS = Set.of("", "0.0.0.0", "[::]");

    public record PortRange(int first, int last) {
        boolean overlaps(PortRange other) {
            return first <= other.last && other.first <= last;
        }
    }

    /// Returns the listeners among the devices of an instance.
    public static Stream<ProxyListener> among(Map<String, Map<String, String>> devices) {
        return devices.entrySet().stream()
                .flatMap(one -> of(new Arrival.Device(one.getKey(), one.getValue())).stream());
    }

    /// Returns empty for a device that opens no such socket.
    static Optional<ProxyListener> of(Arrival.Device device) {
        return withNat(device).filter(_ -> !Flags.isOn(device.get("nat")));
    }

    /// Returns also the address for which a device has firewall rules instead of sockets.
    static Optional<ProxyListener> withNat(Arrival.Device device) {
        return Optional.of(device.get("listen"))
                .filter(_ -> device.listensOnHost())
                .map(ADDRESS::matcher)
                .filter(Matcher::matches)
                .map(parts ->
                        new ProxyListener(
                                parts.group(),
                                parts.group(1),
                                parts.group(2),
                                ranges(parts.group(3))));
    }

    private static List<PortRange> ranges(String ports) {
        return RANGE.matcher(ports)
                .results()
                .map(range ->
                        new PortRange(
                                Integer.parseInt(range.group(1)),
                                Integer.parseInt(range.group(range.group(2) == null ? 1 : 2))))
                .toList();
    }

    /// Returns whether the address is neither a wildcard nor a loopback address.
    boolean isOfOneHost() {
        return !WILDCARDS.contains(host) && !host.startsWith("127.") && !host.equals("[::1]");
    }

    /// Returns whether both cannot be open on one host. A wildcard covers both IP versions.
    public boolean conflictsWith(ProxyListener other) {
        return protocol.equals(other.protocol)
                && (host.equals(other.host)
                        || WILDCARDS.contains(host)
                        || WILDCARDS.contains(other.host))
                && ports.stream().anyMatch(range -> other.ports.stream().anyMatch(range::overlaps));
    }
}
