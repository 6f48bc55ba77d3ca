package dev.pileus.runtime.network.bridge;

import static dev.pileus.runtime.network.LinuxInterfaces.NET;

import dev.pileus.api.ApiException;
import dev.pileus.base.Subnet;
import dev.pileus.domain.networks.Fan;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.network.HostCommand;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/// This host's interface and address in the underlay subnet of a fan network.
///
/// @param address without a prefix length
/// @param mtu that of the device, in bytes
record Underlay(String device, String address, int mtu) {
    /// Matches a line of `ip -4 -oneline address`.
    private static final Pattern ADDRESS =
            Pattern.compile("(?m)^\\d+: (\\S+)\\s+inet ([\\d.]+)(/\\d+)? ");

    private static final Pattern DEVICE = Pattern.compile(" dev (\\S+)");
    private static final int ETHERNET_MTU = 1500;

    /// Returns the host's addresses as `ip` lists them, primary ones first.
    static String addresses(HostCommand host) {
        return host.ip("-4", "-oneline", "address", "show");
    }

    /// Finds the host's address in a subnet. Skips `lo`, which may hold an address that several
    /// hosts share.
    ///
    /// @param addresses the result of [#addresses]
    /// @param preferred the address in use, which is kept when a floating one appears beside it
    static Optional<Underlay> find(
            HostFiles files, String addresses, Subnet subnet, String preferred) {
        return ADDRESS.matcher(addresses)
                .results()
                .filter(line -> !line.group(1).equals("lo") && subnet.contains(line.group(2)))
                .min(Comparator.comparing(line -> !line.group(2).equals(preferred)))
                .map(line ->
                        new Underlay(line.group(1), line.group(2), mtuOf(files, line.group(1))));
    }

    private static int mtuOf(HostFiles files, String device) {
        return (int) files.number(NET + device + "/mtu").orElse(ETHERNET_MTU);
    }

    /// Returns the subnet of the interface with the best default route.
    ///
    /// @param routes the output of `ip -4 route show default`, which has the lowest metric first
    /// @throws ApiException 400 if there is not exactly one
    static Subnet gatewaySubnet(String routes, String addresses) {
        var route = DEVICE.matcher(routes);
        if (!route.find()) {
            throw refused("No default gateway for IPv4");
        }
        var subnets =
                ADDRESS.matcher(addresses)
                        .results()
                        .filter(line -> line.group(1).equals(route.group(1)))
                        .filter(line -> line.group(3) != null && !line.group(3).equals("/32"))
                        .map(line -> Fan.network(line.group(2) + line.group(3)))
                        .distinct()
                        .toList();
        if (subnets.size() != 1) {
            throw refused(
                    (subnets.isEmpty() ? "No" : "More than one")
                            + " IPv4 subnet on default interface");
        }
        return subnets.getFirst();
    }

    private static ApiException refused(String why) {
        return new ApiException(
                400, "%s; set %s to the subnet of the members".formatted(why, Fan.UNDERLAY));
    }
}
