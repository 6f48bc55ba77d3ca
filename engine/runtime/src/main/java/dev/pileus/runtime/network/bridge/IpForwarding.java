package dev.pileus.runtime.network.bridge;

import dev.pileus.runtime.network.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Enables IP forwarding on the host.
final class IpForwarding {
    private static final Path INTERFACES = Path.of("/proc/sys/net/ipv6/conf");

    private IpForwarding() {}

    /// Enables forwarding for the address families that the bridge routes.
    static void enable(Bridge bridge) {
        var host = HostCommand.network(bridge.name());
        if (bridge.ipv4().filter(Bridge.Ipv4::routing).isPresent()) {
            host.sysctl("ipv4/ip_forward", "1");
        }
        if (bridge.ipv6().filter(Bridge.Ipv6::routing).isPresent()) {
            enableIpv6(host);
        }
    }

    /// Enables IPv6 forwarding. That makes interfaces with `accept_ra=1` ignore router
    /// advertisements, so they are first set to 2 to keep their autoconfiguration.
    private static void enableIpv6(HostCommand host) {
        if (!Files.isDirectory(INTERFACES)) {
            return;
        }
        try (var all = Files.list(INTERFACES)) {
            for (var one : all.toList()) {
                keepAutoconfiguration(one.resolve("accept_ra"));
            }
        } catch (IOException e) {
            throw host.problem("cannot let IPv6 through: " + e.getMessage());
        }
        host.sysctl("ipv6/conf/all/forwarding", "1");
    }

    /// Changes an interface's `accept_ra` from 1 to 2. Skips an interface that has been removed, as
    /// happens whenever a container stops.
    static void keepAutoconfiguration(Path acceptRa) throws IOException {
        try {
            if (Files.readString(acceptRa).strip().equals("1")) {
                Files.writeString(acceptRa, "2");
            }
        } catch (IOException e) {
            if (Files.exists(acceptRa)) {
                throw e;
            }
        }
    }
}
