package dev.pileus.domain.networks;

import dev.pileus.api.Network.NetworkLease;
import dev.pileus.domain.networks.NetworkHost.AskLeases;
import dev.pileus.domain.networks.NetworkHost.ToldLeases;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps the DHCP leases of this member in line with the NICs of its instances, and lists those of
/// the cluster. Safe for use by many threads.
public final class NetworkLeases {
    private final NetworksService networks;
    private final Peers peers;
    private final InstanceNics nics;

    /// The IDs of the instances whose leases this member managed at the last [#hasInstanceLeft]
    /// call; null before the first call.
    private @Nullable Set<Long> instances;

    public NetworkLeases(NetworksService networks, Peers peers, InstanceNics nics) {
        this.networks = networks;
        this.peers = peers;
        this.nics = nics;
    }

    /// Reserves the addresses and the name of a NIC that is about to be attached.
    synchronized void plug(NetworkDriver driver, LocalNetwork network, Reservation nic) {
        assign(driver, network.name(), nic.hardwareAddress());
        driver.plug(network, nic);
    }

    /// Applies the static leases to a network that is up, and releases those of NICs that are gone.
    synchronized void follow(NetworkDriver driver, String network) {
        assign(driver, network, "");
        releaseUnused(driver, network);
    }

    /// Releases the DHCP leases and host names of instance NICs that were removed or have left this
    /// host. Keeps those of other clients, which may reach a bridge through its external
    /// interfaces.
    private synchronized void releaseUnused(NetworkDriver driver, String network) {
        var servesAll = networks.setup().sharesHost();
        var gone = new HashSet<>(driver.plugged(network));
        if (servesAll) {
            // Treats every DHCP lease with a generated MAC address as a candidate for release: this
            // member's bridge also serves the NICs of the other members on this host, which are not
            // registered with its driver.
            driver.leases(network).stream()
                    .map(NetworkDriver.Lease::hardwareAddress)
                    .filter(address -> address.startsWith(NicAddresses.GENERATED_PREFIX))
                    .forEach(gone::add);
        }
        if (!gone.isEmpty()) {
            gone.removeAll(nics.hardwareAddresses(network, servesAll));
        }
        if (!gone.isEmpty()) {
            driver.unplug(network, gone);
        }
    }

    /// Returns whether an instance has been deleted or has left this member's host since the
    /// previous call; true on the first call.
    synchronized boolean hasInstanceLeft() {
        var before = instances;
        var now = nics.instanceIds(networks.setup().sharesHost());
        instances = now;
        return before == null || !now.containsAll(before);
    }

    /// Replaces the static DHCP leases of a network on the host. A copy of an instance has the
    /// addresses of the original, so each address goes to the first NIC that claims it.
    ///
    /// @param starting the MAC address of the NIC that is being attached, which takes precedence;
    ///   may be empty
    private void assign(NetworkDriver driver, String network, String starting) {
        var servesAll = networks.setup().sharesHost();
        var claimed = new HashSet<String>();
        var leases = new ArrayList<>(nics.staticLeases(network));
        leases.removeIf(lease -> !servesAll && !lease.location().equals(networks.memberName()));
        leases.sort(
                Comparator.comparing(lease -> !lease.hardwareAddress().equalsIgnoreCase(starting)));
        leases.removeIf(lease -> !claimed.add(lease.address()));
        driver.assign(network, leases);
    }

    /// Returns the static leases of a network, and the dynamic ones from all reachable members.
    public List<NetworkLease> list(String project, String name) {
        var own = ownLeases(project, name);
        var fixed = nics.staticLeases(name);
        var others = peers.askAll(peers.online(), new AskLeases(project, name)).values();
        var dynamic =
                Stream.concat(own.stream(), others.stream().flatMap(told -> told.leases().stream()))
                        .filter(lease -> fixed.stream().noneMatch(one -> isSame(one, lease)));
        return Stream.concat(fixed.stream().map(NetworkLeases::shown), dynamic).toList();
    }

    private static boolean isSame(StaticLease fixed, NetworkLease lease) {
        return fixed.hardwareAddress().equals(lease.hwaddr())
                && fixed.address().equals(lease.address());
    }

    private static NetworkLease shown(StaticLease lease) {
        return new NetworkLease(
                lease.hostName(),
                lease.hardwareAddress(),
                lease.address(),
                "static",
                lease.location());
    }

    /// Registers the handler for other members' lease requests.
    public void answer(MessageHandlers handlers) {
        handlers.on(
                AskLeases.class,
                (ask, stream) -> new ToldLeases(ownLeases(ask.project(), ask.network())));
    }

    private List<NetworkLease> ownLeases(String project, String name) {
        var network = networks.get(project, name);
        if (!network.managed()) {
            return List.of();
        }
        var driver = networks.setup().driver(network.type());
        releaseUnused(driver, name);
        return driver.leases(name).stream()
                .map(lease ->
                        new NetworkLease(
                                lease.hostName(),
                                lease.hardwareAddress(),
                                lease.address(),
                                NetworkLease.DYNAMIC,
                                networks.memberName()))
                .toList();
    }
}
