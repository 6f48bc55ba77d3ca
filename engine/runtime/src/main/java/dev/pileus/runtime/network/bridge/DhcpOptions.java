package dev.pileus.runtime.network.bridge;

import dev.pileus.base.CommaList;
import dev.pileus.base.IpLiterals;
import dev.pileus.domain.networks.LocalNetwork;
import java.util.ArrayList;
import java.util.List;

/// Renders the name servers, search domains and routes that a bridge's dnsmasq announces.
final class DhcpOptions {
    private DhcpOptions() {}

    /// Returns complete lines for dnsmasq; empty if the network sets none of these keys.
    static String render(LocalNetwork network) {
        var lines = new StringBuilder();
        var servers = CommaList.items(network.setting("dns.nameservers"));
        if (!servers.isEmpty()) {
            lines.append(nameServers(servers));
        }
        var domains = CommaList.items(network.setting("dns.search"));
        if (!domains.isEmpty()) {
            lines.append(line("option:domain-search", domains));
            lines.append(line("option6:domain-search", domains));
        }
        var routes = CommaList.items(network.setting("ipv4.dhcp.routes"));
        if (!routes.isEmpty()) {
            lines.append(line("option:classless-static-route", routes));
        }
        return lines.toString();
    }

    /// Returns a line for each IP version. One without addresses keeps dnsmasq from naming itself.
    private static String nameServers(List<String> servers) {
        var ipv4 = new ArrayList<String>();
        var ipv6 = new ArrayList<String>();
        for (var server : servers) {
            var address = IpLiterals.normalized(server);
            if (address.contains(":")) {
                ipv6.add("[" + address + "]");
            } else {
                ipv4.add(address);
            }
        }
        return line("option:dns-server", ipv4) + line("option6:dns-server", ipv6);
    }

    private static String line(String option, List<String> values) {
        var rest = values.isEmpty() ? "" : "," + String.join(",", values);
        return "dhcp-option-force=" + option + rest + "\n";
    }
}
