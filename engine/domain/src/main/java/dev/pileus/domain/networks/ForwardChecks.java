package dev.pileus.domain.networks;

import dev.pileus.api.ApiException;
import dev.pileus.api.NetworkForward;
import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.database.Reader;
import dev.pileus.domain.definitions.Definition;
import dev.pileus.domain.members.MembersReader;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;

/// Checks forwards against the rest of the cluster. Refusals are [ApiException]s.
final class ForwardChecks {
    private ForwardChecks() {}

    /// Rejects a listen address that another forward on the member already uses, or that lies in
    /// the subnet of another network.
    static void requireFree(
            Reader reader, Definition network, long member, NetworkForward forward) {
        var listen = ForwardRules.listenAddress(forward);
        var family = ForwardRules.familyOf(listen);
        if (ForwardsRepository.listens(reader, member, forward.listenAddress())
                || ForwardsRepository.otherSubnets(reader, network, family.key("address")).stream()
                        .anyMatch(cidr -> family.isCidr(cidr) && Subnet.of(cidr).hasHost(listen))) {
            throw new ApiException(
                    400,
                    "Forward listen address \"%s\" overlaps with another network or NIC"
                            .formatted(forward.listenAddress()));
        }
    }

    /// Rejects forward rules that capture the traffic for a member's cluster address and port. On
    /// that member they would block connections from the other members, and on any other member the
    /// connections to it.
    static void requireMembersReachable(Reader reader, List<ForwardRule> rules) {
        for (var member : MembersReader.all(reader)) {
            var colon = member.address().lastIndexOf(':');
            if (colon < 0) {
                continue;
            }
            var port = Integer.parseInt(member.address().substring(colon + 1));
            var host =
                    IpLiterals.parse(
                            member.address().substring(0, colon).replaceAll("[\\[\\]]", ""));
            if (host.isPresent()
                    && rules.stream().anyMatch(rule -> takes(rule, host.get(), port))) {
                throw new ApiException(
                        400,
                        "The forward would take the traffic for %s, the address of member \"%s\"; forward other ports only"
                                .formatted(member.address(), member.name()));
            }
        }
    }

    private static boolean takes(ForwardRule rule, InetAddress host, int port) {
        return rule.listen().equals(host)
                && (rule.isDefault()
                        || (rule.protocol().equals("tcp") && rule.listenPorts().contains(port)));
    }

    /// Rejects a new network configuration that would make an existing forward invalid.
    static void requireKept(NetworkForward forward, Map<String, String> config) {
        try {
            ForwardRules.of(forward, config);
        } catch (ApiException e) {
            throw new ApiException(
                    400,
                    "Change or delete the forward for \"%s\" first: %s"
                            .formatted(forward.listenAddress(), e.text()));
        }
    }
}
