package dev.pileus.runtime.network.bridge;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Renders the configuration file of a bridge's dnsmasq.
final class DnsmasqConfig {
    static final String LEASES = "dnsmasq.leases";
    static final String PID = "dnsmasq.pid";

    private DnsmasqConfig() {}

    /// Returns the configuration lines. Omits `group=`, since the name of the unprivileged group
    /// differs between distributions; dnsmasq then uses a default group that exists.
    ///
    /// @param folder the directory of the network's files
    static List<String> lines(Bridge bridge, Path folder) {
        var hosts =
                bridge.names().filter(Bridge.Names::reserved).isPresent()
                        ? DhcpHosts.MERGED
                        : DhcpHosts.ADDRESSES;
        var lines =
                new ArrayList<>(
                        List.of(
                                "interface=" + bridge.name(),
                                "except-interface=lo",
                                "bind-dynamic",
                                "strict-order",
                                "no-ping",
                                "user=nobody",
                                "pid-file=" + folder.resolve(PID),
                                "dhcp-leasefile=" + folder.resolve(LEASES),
                                "dhcp-hostsfile=" + folder.resolve(hosts),
                                "dhcp-authoritative",
                                "quiet-dhcp",
                                "quiet-dhcp6",
                                "quiet-ra"));
        bridge.names()
                .ifPresentOrElse(
                        names -> {
                            lines.add("domain=" + names.domain());
                            lines.add("local=/" + names.domain() + "/");
                        },
                        () -> lines.add("port=0"));
        bridge.ipv4().flatMap(Bridge.Ipv4::leases).ifPresent(leases -> lines.addAll(ipv4(leases)));
        bridge.ipv6().ifPresent(ipv6 -> lines.addAll(ipv6(bridge.name(), ipv6)));
        bridge.raw().lines().forEach(lines::add);
        return lines;
    }

    private static List<String> ipv4(Bridge.Leases leases) {
        var lines = new ArrayList<String>();
        for (var range : leases.ranges()) {
            lines.add("dhcp-range=%s,%s,%s".formatted(range.first(), range.last(), leases.time()));
        }
        if (!leases.gateway().isEmpty()) {
            lines.add("dhcp-option-force=3," + leases.gateway());
        }
        return lines;
    }

    private static List<String> ipv6(String network, Bridge.Ipv6 ipv6) {
        var lines = new ArrayList<>(List.of("enable-ra"));
        if (ipv6.leases().isEmpty()) {
            lines.add(
                    "dhcp-range=::,constructor:%s,%s"
                            .formatted(network, ipv6.dhcp() ? "ra-stateless,ra-names" : "ra-only"));
            return lines;
        }
        var leases = ipv6.leases().get();
        var length = ipv6.address().substring(ipv6.address().indexOf('/') + 1);
        for (var range : leases.ranges()) {
            lines.add(
                    "dhcp-range=%s,%s,%s,%s"
                            .formatted(range.first(), range.last(), length, leases.time()));
        }
        return lines;
    }
}
