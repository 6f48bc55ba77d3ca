package dev.pileus.runtime.network.bridge;

import static dev.pileus.runtime.network.LinuxInterfaces.NET;

import dev.pileus.domain.networks.Fan;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.network.HostCommand;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The VXLAN interface of a fan. It is routed, not bridged: each peer has a route to its /24, a
/// permanent neighbour and a forwarding entry, so nothing is flooded or learned. The kernel removes
/// all three with the interface.
final class FanTunnel {
    /// The UDP port of the VXLAN tunnel, which is the default of Linux.
    static final int PORT = 8472;

    private static final String BATCH = "fan.batch";
    private static final long IFF_UP = 0x1;

    private final HostFiles files;
    private final BridgeFolder folder;
    private final HostCommand host;
    private final String name;

    FanTunnel(HostFiles files, String network, BridgeFolder folder) {
        this.files = files;
        this.folder = folder;
        this.host = HostCommand.network(network);
        this.name = network + "-fan";
    }

    String name() {
        return name;
    }

    boolean exists() {
        return files.exists(NET + name);
    }

    /// Returns whether the interface is up; one that was set down has lost its routes.
    boolean isUp() {
        return (files.text(NET + name + "/flags").map(Long::decode).orElse(0L) & IFF_UP) != 0;
    }

    /// Creates the interface, and routes the whole overlay to it, so that packets for a subnet
    /// without a member do not go to the default gateway. Its address is the lowest of the member's
    /// subnet, as a /32: dnsmasq would take a shorter mask for its leases.
    ///
    /// @param mtu in bytes
    void create(Fan fan, Underlay underlay, int mtu) {
        var own = underlay.address();
        host.ip(
                "link add name %s address %s mtu %s type vxlan id %s local %s dev %s dstport %s nolearning"
                        .formatted(
                                name,
                                hardwareAddress(own),
                                mtu,
                                fan.vni(),
                                own,
                                underlay.device(),
                                PORT)
                        .split(" ", -1));
        host.sysctl("ipv6/conf/" + name + "/disable_ipv6", "1");
        host.ip("address", "add", endpoint(fan, own) + "/32", "dev", name);
        host.ip("link", "set", "dev", name, "up");
        host.ip("route", "add", fan.overlay().toString(), "dev", name);
    }

    /// Updates the tunnel's routes, neighbours and forwarding entries to exactly these peers,
    /// without interrupting traffic to those that stay.
    ///
    /// @param peers addresses in the underlay
    void route(Fan fan, Set<String> peers) {
        var ip = new ArrayList<String>();
        var bridge = new ArrayList<String>();
        var routes = host.ip("-4", "route", "show", "dev", name, "proto", "static");
        unwanted(routes, peers, peer -> fan.subnet(peer).toString())
                .forEach(subnet -> ip.add("route delete %s dev %s".formatted(subnet, name)));
        var neighbours = host.ip("-4", "neighbour", "show", "dev", name, "nud", "permanent");
        unwanted(neighbours, peers, peer -> endpoint(fan, peer))
                .forEach(address -> ip.add("neighbour delete %s dev %s".formatted(address, name)));
        unwanted(bridge("fdb", "show", "dev", name), peers, FanTunnel::hardwareAddress)
                .forEach(address -> bridge.add("fdb delete %s dev %s".formatted(address, name)));
        for (var peer : peers) {
            var mac = hardwareAddress(peer);
            var endpoint = endpoint(fan, peer);
            bridge.add("fdb replace %s dev %s dst %s".formatted(mac, name, peer));
            ip.add(
                    "neighbour replace %s lladdr %s dev %s nud permanent"
                            .formatted(endpoint, mac, name));
            ip.add(
                    "route replace %s via %s dev %s proto static onlink"
                            .formatted(fan.subnet(peer), endpoint, name));
        }
        bridge("-batch", batch(bridge));
        host.ip("-batch", batch(ip));
    }

    /// Returns the subnets or addresses in an `ip` or `bridge` listing (the first word of each
    /// line) that belong to no peer.
    private static List<String> unwanted(
            String listing, Set<String> peers, Function<String, String> word) {
        var wanted = peers.stream().map(word).collect(Collectors.toSet());
        return listing.lines()
                .map(line -> line.split(" ", 2)[0])
                .filter(first -> !first.isEmpty() && !wanted.contains(first))
                .distinct()
                .toList();
    }

    private String batch(List<String> commands) {
        folder.write(BATCH, String.join("\n", commands) + "\n");
        return folder.path().resolve(BATCH).toString();
    }

    private String bridge(String... arguments) {
        return host.run("bridge", "iproute2", "", arguments);
    }

    private static String endpoint(Fan fan, String member) {
        return fan.subnet(member).addressAt(0);
    }

    /// Derives a locally administered MAC address from a member's address.
    private static String hardwareAddress(String member) {
        return "02:fa:"
                + HexFormat.ofDelimiter(":").formatHex(InetAddress.ofLiteral(member).getAddress());
    }

    void delete() {
        if (exists()) {
            host.ip("link", "delete", "dev", name);
        }
    }
}
