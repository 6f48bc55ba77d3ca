package dev.pileus.cloud.plan;

import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.cloud.HostReport;
import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the subnets of a set-up, and the addresses that the servers have in them.
final class LanSubnets {
    private LanSubnets() {}

    /// Returns the subnet of the reported interface that has the given address.
    static Optional<Subnet> around(String address, HostReport report) {
        var wanted = literal(address);
        return all(report).filter(one -> wanted.equals(Optional.of(one.address()))).findFirst();
    }

    /// Returns a server's address in a subnet, the preferred one if it has several.
    static Optional<String> addressIn(Subnet subnet, HostReport report, String preferred) {
        return Stream.concat(literal(preferred).stream(), all(report).map(Subnet::address))
                .filter(subnet::contains)
                .map(IpLiterals::text)
                .findFirst();
    }

    static boolean isFanUnderlay(Subnet subnet) {
        return subnet.isIpv4() && (subnet.length() == 16 || subnet.length() == 24);
    }

    private static Stream<Subnet> all(HostReport report) {
        return report.nics().stream()
                .flatMap(nic -> nic.addresses().stream())
                .flatMap(text -> Subnet.parse(text).stream());
    }

    private static Optional<InetAddress> literal(String text) {
        return IpLiterals.parse(text.replaceAll("^\\[|]$", ""));
    }
}
