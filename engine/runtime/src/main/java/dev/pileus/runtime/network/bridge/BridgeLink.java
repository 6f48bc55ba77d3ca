package dev.pileus.runtime.network.bridge;

import static dev.pileus.runtime.network.LinuxInterfaces.NET;

import dev.pileus.api.ApiException;
import dev.pileus.base.Subnet;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.network.HostCommand;
import dev.pileus.runtime.network.LinuxInterfaces;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/// The host interface of a bridge, with its addresses.
final class BridgeLink {
    /// The routing protocol number, unassigned in Linux, that tells our routes from the host's.
    private static final String OWN_ROUTES = "80";

    private final HostFiles files;
    private final String name;
    private final String mark;
    private final HostCommand host;

    /// Refers to the host interface of a bridge, which need not exist yet.
    ///
    /// @param mark the interface alias that marks a bridge as owned by this member
    BridgeLink(HostFiles files, String name, String mark) {
        this.files = files;
        this.name = name;
        this.mark = mark;
        this.host = HostCommand.network(name);
    }

    boolean exists() {
        return files.exists(NET + name);
    }

    boolean isOwn() {
        return files.text(NET + name + "/ifalias").equals(Optional.of(mark));
    }

    Optional<InetAddress> ipv4Address() {
        return new LinuxInterfaces(files)
                .state(name).stream()
                        .flatMap(state -> state.addresses().stream())
                        .filter(address -> address.family().equals("inet"))
                        .findFirst()
                        .map(address -> InetAddress.ofLiteral(address.address()));
    }

    void requireBridge() {
        if (!files.exists(NET + name + "/bridge")) {
            throw host.problem("the host has an interface of that name, and it is no bridge");
        }
    }

    /// Creates the bridge and marks it as owned by this member.
    ///
    /// @return false if an interface of that name was created concurrently
    boolean create() {
        // Creates the bridge under a temporary name until it has its ownership alias: after a
        // crash, a bridge without the alias would never be recognized as this member's.
        var draft = "pnew" + Integer.toHexString((mark + name).hashCode());
        if (files.exists(NET + draft)) {
            host.ip("link", "delete", "dev", draft);
        }
        host.ip("link", "add", "name", draft, "type", "bridge");
        host.ip("link", "set", "dev", draft, "alias", mark);
        try {
            host.ip("link", "set", "dev", draft, "name", name);
        } catch (ApiException e) {
            host.ip("link", "delete", "dev", draft);
            if (exists()) {
                return false;
            }
            throw e;
        }
        return true;
    }

    /// Sets the MTU, the MAC address and the IP addresses, and brings the interface up.
    void configure(Bridge wanted) {
        if (wanted.mtu() != 0) {
            host.ip("link", "set", "dev", name, "mtu", Integer.toString(wanted.mtu()));
        }
        // pin even a kernel-chosen MAC address, which would otherwise change with the ports
        var address =
                wanted.hardwareAddress().isEmpty()
                        ? files.text(NET + name + "/address").orElse("")
                        : wanted.hardwareAddress();
        host.ip("link", "set", "dev", name, "address", address);
        host.sysctl("ipv6/conf/" + name + "/accept_ra", "0");
        host.sysctl("ipv6/conf/" + name + "/accept_dad", "0");
        host.ip("address", "flush", "dev", name, "scope", "global");
        wanted.ipv4().ifPresent(ipv4 -> host.ip("address", "add", ipv4.address(), "dev", name));
        wanted.ipv6()
                .ifPresent(ipv6 -> host.ip("-6", "address", "add", ipv6.address(), "dev", name));
        host.ip("link", "set", "dev", name, "up");
    }

    /// Replaces the engine's routes to the interface, which must be up.
    void setRoutes(List<Subnet> subnets) {
        host.ip("-4", "route", "flush", "dev", name, "proto", OWN_ROUTES);
        if (HostCommand.hasIpv6()) {
            host.ip("-6", "route", "flush", "dev", name, "proto", OWN_ROUTES);
        }
        for (var subnet : subnets) {
            var family = subnet.isIpv4() ? "-4" : "-6";
            var target = subnet.toString();
            if (host.ip(family, "route", "show", "exact", target, "dev", name).isBlank()) {
                // Appends, since `add` fails if another interface has the route, and `replace`
                // takes it away.
                host.ip(family, "route", "append", target, "dev", name, "proto", OWN_ROUTES);
            }
        }
    }

    void delete() {
        host.ip("link", "delete", "dev", name);
    }
}
