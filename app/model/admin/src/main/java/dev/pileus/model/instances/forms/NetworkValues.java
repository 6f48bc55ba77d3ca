package dev.pileus.model.instances.forms;

import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks the values of a network's keys. Refuses only what no server accepts.
final class NetworkValues {
    private static final int LEAST_MTU = 1280;
    private static final int LARGEST_MTU = 65535;
    private static final int LARGEST_VLAN = 4094;

    private NetworkValues() {}

    /// Returns why a value is wrong for a type of [FormKey]; empty for an unset value or another
    /// type.
    static Optional<Phrase> problem(String type, String value) {
        if (value.isEmpty()) {
            return Optional.empty();
        }
        return switch (type) {
            case "address4" -> address(value, true);
            case "address6" -> address(value, false);
            case "ranges" ->
                    Stream.of(value.split(",", -1)).allMatch(NetworkValues::isRange)
                            ? Optional.empty()
                            : Optional.of(Phrase.of("forms.problem.ranges"));
            case "mtu" -> number(value, LEAST_MTU, LARGEST_MTU);
            case "vlan" -> number(value, 0, LARGEST_VLAN);
            default -> Optional.empty();
        };
    }

    private static Optional<Phrase> address(String value, boolean ipv4) {
        if (value.matches("auto|none")) {
            return Optional.empty();
        }
        var parsed = Subnet.parsePadded(value).filter(subnet -> subnet.isIpv4() == ipv4);
        if (parsed.isEmpty()) {
            return Optional.of(
                    Phrase.of("forms.problem.address", ipv4 ? "10.20.0.1/24" : "fd42:20::1/64"));
        }
        // Incus accepts a bare IPv6 prefix for a bridge, and a single address for an OVN network.
        return parsed.filter(
                        subnet -> ipv4 && subnet.hostBits() > 0 && subnet.equals(subnet.network()))
                .map(subnet ->
                        Phrase.of(
                                "forms.problem.subnet",
                                value,
                                subnet.addressAt(1) + "/" + subnet.length()));
    }

    private static boolean isRange(String range) {
        var ends = range.split("-", -1);
        return ends.length == 2
                && !range.contains(":")
                && Stream.of(ends).allMatch(end -> IpLiterals.parse(end.strip()).isPresent());
    }

    private static Optional<Phrase> number(String value, int least, int largest) {
        int number = value.matches("\\d{1,9}") ? Integer.parseInt(value) : -1;
        return number >= least && number <= largest
                ? Optional.empty()
                : Optional.of(
                        Phrase.of(
                                "forms.problem.between",
                                String.valueOf(least),
                                String.valueOf(largest)));
    }
}
