package dev.pileus.cli.init;

import dev.pileus.cli.base.Dialogue;
import dev.pileus.cli.init.Interview.InitEnvironment;
import java.util.List;
import java.util.Optional;

/// Asks whether a new cluster gets a fan overlay network, and for its underlay subnet. Rejects an
/// invalid underlay at once, since the daemon would do so only after the pools are created.
final class FanQuestions {
    private static final int SMALL = 24;
    private static final int LARGE = 16;

    private final Dialogue dialogue;
    private final InitEnvironment surroundings;

    FanQuestions(Dialogue dialogue, InitEnvironment surroundings) {
        this.dialogue = dialogue;
        this.surroundings = surroundings;
    }

    /// An IPv4 address of this host.
    ///
    /// @param hasGateway whether its interface leads to the default gateway
    record InterfaceAddress(String ip, int prefixLength, boolean hasGateway) {
        /// Returns the /16 or /24 around the address.
        String subnet(int length) {
            var rest = length == SMALL ? "\\.\\d+$" : "\\.\\d+\\.\\d+$";
            return ip.replaceFirst(rest, length == SMALL ? ".0/24" : ".0.0/16");
        }
    }

    /// Asks for the fan network's underlay subnet and returns it; empty if no fan is wanted, or the
    /// host has no IPv4 address.
    ///
    /// @param host the IP address or DNS name at which the other members reach this one
    Optional<String> askUnderlay(String host) {
        var own = surroundings.ipv4Addresses(host);
        if (own.isEmpty()
                || !dialogue.confirm("Would you like to create a new Fan overlay network?", true)) {
            return Optional.empty();
        }
        var chosen = own.getFirst();
        return Optional.of(
                dialogue.ask(
                        "What subnet should be used as the Fan underlay?",
                        chosen.subnet(chosen.prefixLength() < SMALL ? LARGE : SMALL),
                        answer -> complaint(answer, own)));
    }

    private static Optional<String> complaint(String answer, List<InterfaceAddress> own) {
        if (answer.equals("auto")) {
            return own.stream()
                            .filter(InterfaceAddress::hasGateway)
                            .anyMatch(one -> List.of(LARGE, SMALL).contains(one.prefixLength()))
                    ? Optional.empty()
                    : Optional.of("“auto” needs a default gateway in a /16 or /24; name a subnet");
        }
        if (!answer.matches("\\d+(\\.\\d+){3}/(16|24)")) {
            return Optional.of("The underlay must be an IPv4 subnet of size /16 or /24");
        }
        var length = answer.endsWith("/24") ? SMALL : LARGE;
        var subnet =
                new InterfaceAddress(answer.replaceFirst("/.*", ""), length, false).subnet(length);
        if (own.stream().noneMatch(one -> one.subnet(length).equals(subnet))) {
            return Optional.of("This server has no address in " + answer);
        }
        return answer.equals(subnet)
                ? Optional.empty()
                : Optional.of("That is an address; its subnet is " + subnet);
    }
}
