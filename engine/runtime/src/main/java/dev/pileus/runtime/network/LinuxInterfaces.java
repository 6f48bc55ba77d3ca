package dev.pileus.runtime.network;

import dev.pileus.api.ApiException;
import dev.pileus.api.Network.NetworkState;
import dev.pileus.base.IpLiterals;
import dev.pileus.domain.networks.HostInterfaces;
import dev.pileus.runtime.HostFiles;
import java.net.Inet4Address;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reports the network interfaces of a Linux host and their state.
public final class LinuxInterfaces implements HostInterfaces {
    /// The directory of the interfaces, relative to the root directory.
    public static final String NET = "sys/class/net/";

    private static final long IFF_LOOPBACK = 0x8;
    private static final long IFF_POINTOPOINT = 0x10;
    private static final Set<String> RUNNING = Set.of("up", "unknown");
    private static final long CAP_NET_ADMIN = 1L << 12;

    private final HostFiles files;

    public LinuxInterfaces(HostFiles files) {
        this.files = files;
    }

    /// Returns the interfaces by index, which is their creation order.
    @Override
    public List<HostInterface> list() {
        return files.names(NET).stream()
                .filter(name -> files.exists(NET + name + "/ifindex"))
                .sorted(
                        Comparator.comparingLong(
                                name -> files.number(NET + name + "/ifindex").orElse(0)))
                .map(name -> new HostInterface(name, typeOfExisting(name)))
                .toList();
    }

    @Override
    public boolean isConfigurable() {
        return files.lines("proc/self/status").stream()
                .filter(line -> line.startsWith("CapEff:"))
                .map(line ->
                        Long.parseUnsignedLong(line.substring(line.indexOf(':') + 1).strip(), 16))
                .anyMatch(capabilities -> (capabilities & CAP_NET_ADMIN) != 0);
    }

    /// Returns the type of an interface, as [#list] does; empty if there is none of that name.
    public Optional<String> type(String name) {
        return files.exists(NET + name + "/ifindex")
                ? Optional.of(typeOfExisting(name))
                : Optional.empty();
    }

    private String typeOfExisting(String name) {
        var folder = NET + name;
        if (name.equals("lo")) {
            return "loopback";
        }
        if (files.exists(folder + "/bridge")) {
            return "bridge";
        }
        if (files.exists(folder + "/bonding")) {
            return "bond";
        }
        if (files.text(folder + "/uevent").orElse("").contains("DEVTYPE=vlan")) {
            return "vlan";
        }
        return files.exists(folder + "/device") ? "physical" : "unknown";
    }

    @Override
    public Optional<NetworkState> state(String name) {
        // Looks the name up in the directory listing, so that a path is not accepted as an
        // interface name.
        return files.names(NET).contains(name)
                ? type(name).map(_ -> stateOfExisting(name))
                : Optional.empty();
    }

    private NetworkState stateOfExisting(String name) {
        var folder = NET + name;
        long flags = files.text(folder + "/flags").map(Long::decode).orElse(0L);
        var isLoopback = (flags & IFF_LOOPBACK) != 0;
        // Derives IFF_RUNNING from operstate, since sysfs leaves it out of the flags.
        var isRunning = files.text(folder + "/operstate").filter(RUNNING::contains).isPresent();
        return new NetworkState(
                addresses(name),
                new NetworkState.Counters(
                        counter(folder, "rx_bytes"),
                        counter(folder, "tx_bytes"),
                        counter(folder, "rx_packets"),
                        counter(folder, "tx_packets")),
                isLoopback ? "" : files.text(folder + "/address").orElse(""),
                (int) files.number(folder + "/mtu").orElse(0),
                isRunning ? "up" : "down",
                isLoopback
                        ? "loopback"
                        : (flags & IFF_POINTOPOINT) != 0 ? "point-to-point" : "broadcast");
    }

    /// Returns the IP addresses of an interface. Java does not find an interface without addresses,
    /// which yields an empty list.
    private static List<NetworkState.Address> addresses(String name) {
        try {
            var found = NetworkInterface.getByName(name);
            return found == null
                    ? List.of()
                    : found.getInterfaceAddresses().stream().map(LinuxInterfaces::address).toList();
        } catch (SocketException e) {
            throw new ApiException(
                    500, "Cannot read the addresses of \"%s\": %s".formatted(name, e.getMessage()));
        }
    }

    private long counter(String folder, String name) {
        return files.number(folder + "/statistics/" + name).orElse(0);
    }

    private static NetworkState.Address address(InterfaceAddress found) {
        var address = found.getAddress();
        var scope =
                address.isLoopbackAddress()
                        ? "local"
                        : address.isLinkLocalAddress() ? "link" : "global";
        return new NetworkState.Address(
                address instanceof Inet4Address ? "inet" : "inet6",
                IpLiterals.text(address),
                String.valueOf(found.getNetworkPrefixLength()),
                scope);
    }
}
