package dev.pileus.model.backup.restore;

import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The addresses that the router of an OVN network had on its uplink, which outside routes and
/// firewall rules may name. A server picks others unless they are given.
///
/// @param kept the keys of those that fit the new uplink and are unused there
/// @param lost the other addresses
record UplinkAddresses(Map<String, String> kept, List<String> lost) {
    private static final List<String> FAMILIES = List.of("ipv4", "ipv6");

    /// Judges the addresses of a network of a backup.
    ///
    /// @param uplink the name of its uplink on the target
    /// @param others the networks that the target will have so far, with the addresses that they
    ///   have or keep
    static UplinkAddresses of(Network network, String uplink, List<Network> others) {
        var config =
                others.stream()
                        .filter(one -> one.project().equals(Project.DEFAULT))
                        .filter(one -> one.managed() && one.name().equals(uplink))
                        .findFirst()
                        .map(Network::config)
                        .orElse(Map.of());
        var kept = new TreeMap<String, String>();
        var lost = new TreeMap<String, String>();
        for (var family : FAMILIES) {
            var key = "volatile.network." + family + ".address";
            var text = network.config().getOrDefault(key, "");
            var used =
                    others.stream()
                            .filter(one -> uplink.equals(one.config().get("network")))
                            .flatMap(one ->
                                    IpLiterals.parse(one.config().getOrDefault(key, "")).stream())
                            .toList();
            IpLiterals.parse(text)
                    .ifPresent(address ->
                            (fits(address, family, config) && !used.contains(address) ? kept : lost)
                                    .put(key, text));
        }
        return new UplinkAddresses(kept, List.copyOf(lost.values()));
    }

    /// Only an IPv6 uplink may do without ranges for OVN.
    private static boolean fits(InetAddress address, String family, Map<String, String> uplink) {
        var ranges = uplink.getOrDefault(family + ".ovn.ranges", "");
        return Stream.of(".address", ".gateway")
                        .flatMap(
                                key -> Subnet.parse(uplink.getOrDefault(family + key, "")).stream())
                        .anyMatch(one -> one.contains(address) && !one.address().equals(address))
                && (ranges.isEmpty()
                        ? family.equals("ipv6")
                        : Stream.of(ranges.split(",")).anyMatch(one -> isWithin(address, one)));
    }

    private static boolean isWithin(InetAddress address, String range) {
        var ends =
                Stream.of(range.split("-"))
                        .flatMap(one -> IpLiterals.parse(one.strip()).stream())
                        .map(InetAddress::getAddress)
                        .toList();
        return ends.size() == 2
                && Arrays.compareUnsigned(ends.getFirst(), address.getAddress()) <= 0
                && Arrays.compareUnsigned(address.getAddress(), ends.getLast()) <= 0;
    }
}
