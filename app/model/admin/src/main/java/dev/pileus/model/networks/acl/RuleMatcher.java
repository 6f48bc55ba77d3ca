package dev.pileus.model.networks.acl;

import dev.pileus.base.CommaList;
import dev.pileus.model.networks.acl.NetworkAcl.Direction;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds the connections of a NIC that a rule matches. The result is a lower or an upper bound,
/// since dynamic addresses and the members of named groups are not known.
///
/// @param own the addresses that the NIC may have, or that are routed to it
/// @param subnets those of its network
record RuleMatcher(Direction direction, RangeSet own, RangeSet subnets) {
    private static final RangeSet ANY = RangeSet.IPV4.union(RangeSet.IPV6);

    static RuleMatcher of(
            Direction direction, Map<String, String> nic, Map<String, String> network) {
        var own = RangeSet.NONE;
        var subnets = RangeSet.NONE;
        for (var family : List.of("ipv4", "ipv6")) {
            var subnet = RangeSet.addresses(network.getOrDefault(family + ".address", ""));
            var address = nic.getOrDefault(family + ".address", "");
            own = own.union(address.isEmpty() ? subnet : RangeSet.addresses(address));
            own =
                    Stream.of(".routes", ".routes.external")
                            .flatMap(key ->
                                    CommaList.items(nic.getOrDefault(family + key, "")).stream())
                            .map(RangeSet::addresses)
                            .reduce(own, RangeSet::union);
            subnets = subnets.union(subnet);
        }
        return new RuleMatcher(direction, own.isEmpty() || subnets.isEmpty() ? ANY : own, subnets);
    }

    /// Returns the matcher for the uplink of an OVN network, which sees translated addresses.
    /// Connections also come in through forwards, whose addresses are not known.
    RuleMatcher atUplink(Map<String, String> network) {
        var seen = RangeSet.NONE;
        for (var family : List.of("ipv4", "ipv6")) {
            var all = family.equals("ipv4") ? RangeSet.IPV4 : RangeSet.IPV6;
            var mine = own.intersection(all);
            if (!mine.isEmpty()
                    && network.getOrDefault(family + ".nat", "").matches("(?i)true|yes|on|1")) {
                var router = network.getOrDefault("volatile.network." + family + ".address", "");
                var source =
                        RangeSet.addresses(network.getOrDefault(family + ".nat.address", router));
                mine = source.isEmpty() ? all : source.union(mine.minus(subnets));
            }
            seen = seen.union(direction == Direction.INGRESS && !mine.isEmpty() ? all : mine);
        }
        return new RuleMatcher(direction, seen, RangeSet.NONE);
    }

    /// Returns the connections that match for certain.
    TrafficSet atLeast(AclRule rule) {
        return match(rule, certainFamilies(rule), RangeSet.NONE);
    }

    /// Returns the connections that may match.
    TrafficSet atMost(AclRule rule) {
        var local = addresses(local(rule), ANY);
        return match(rule, families(mine -> !local.intersection(mine).isEmpty()), ANY);
    }

    /// Returns whether a rule matches a connection that no denial does, provided that the groups it
    /// names have members.
    boolean escapes(AclRule rule, List<AclRule> denials) {
        var denied = TrafficSet.union(denials.stream().map(one -> TrafficSet.of(ANY, one)));
        return !match(rule, certainFamilies(rule), ANY).minus(denied).isEmpty();
    }

    private RangeSet certainFamilies(AclRule rule) {
        return families(addresses(local(rule), RangeSet.NONE)::contains);
    }

    /// Returns all addresses of the families in which the NIC's own addresses pass a test.
    private RangeSet families(Predicate<RangeSet> test) {
        return Stream.of(RangeSet.IPV4, RangeSet.IPV6)
                .filter(family ->
                        !own.intersection(family).isEmpty() && test.test(own.intersection(family)))
                .reduce(RangeSet.NONE, RangeSet::union);
    }

    private TrafficSet match(AclRule rule, RangeSet families, RangeSet named) {
        var peers = direction == Direction.INGRESS ? rule.source() : rule.destination();
        return TrafficSet.of(addresses(peers, named).intersection(families), rule);
    }

    private String local(AclRule rule) {
        return direction == Direction.INGRESS ? rule.destination() : rule.source();
    }

    /// Resolves a source or destination.
    ///
    /// @param named stands for an ACL group, an address set or a peer network
    private RangeSet addresses(String list, RangeSet named) {
        return CommaList.items(list).stream()
                .map(item ->
                        switch (item) {
                            case "@internal" -> subnets;
                            case "@external" -> ANY.minus(subnets);
                            default -> RangeSet.addresses(item);
                        })
                .map(found -> found.isEmpty() ? named : found)
                .reduce(RangeSet::union)
                .orElse(ANY);
    }
}
