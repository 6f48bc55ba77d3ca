package dev.pileus.model.networks.acl;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/// Whether ACLs let connections from outside a network reach a published port.
///
/// @param acls the names of the ACLs that decide
public record PortAccess(Level level, List<String> acls) {
    public PortAccess {
        acls = List.copyOf(acls);
    }

    /// The answers, from the best to the worst.
    public enum Level {
        UNFILTERED,
        ALLOWED,
        /// Allowed for some sources or, in case of a default target, for some ports.
        LIMITED,
        UNKNOWN,
        /// Some ports of a list are closed to all sources.
        PARTLY,
        /// A `drop` or `reject` rule overrides what allows it.
        DENIED,
        NO_RULE
    }

    /// An address with a list of ports; an empty list stands for all.
    public record Destination(String address, String ports) {}

    /// Returns the ports in a list such as `22,80-90`; none if it is empty or malformed.
    public static BitSet ports(String list) {
        var ports = new BitSet();
        var bounds = (list.isEmpty() ? RangeSet.NONE : RangeSet.numbers(list)).bounds();
        for (int index = 0; index < bounds.size(); index += 2) {
            ports.set(bounds.get(index).intValue(), bounds.get(index + 1).intValue());
        }
        return ports;
    }

    /// Evaluates the ingress rules on the way to a NIC. They see the target, except that those of
    /// an OVN network's uplink see the listen address.
    ///
    /// @param protocol empty for all
    /// @param edited the writable part of an ACL, network, profile or instance, which replaces the
    ///   listed one
    public static PortAccess of(
            AttachedNic nic,
            String protocol,
            Destination listen,
            Destination target,
            ClusterImage image,
            Map<Subject, Record> edited) {
        var kind = NetworkAclKind.INSTANCE;
        var topology =
                AclTopology.of(
                        image.definitions(),
                        kind.doubt(image).isEmpty() ? kind.in(image) : List.of(),
                        edited);
        var project = nic.instance().project();
        var keys =
                edited.isEmpty()
                        ? nic.keys()
                        : topology.nics(nic.instance()).getOrDefault(nic.name(), Map.of());
        var names = topology.filtering(project, keys).stream().map(NetworkAcl.Id::name).toList();
        if (names.isEmpty()) {
            return new PortAccess(Level.UNFILTERED, names);
        }
        var filters = topology.filters(project, keys, NetworkAcl.Direction.INGRESS);
        boolean ovn = filters.port().ovn();
        var atPort = level(filters.port(), protocol, target);
        var atBoundary = level(filters.boundary(), protocol, ovn ? listen : target);
        // The names run from the NIC outwards.
        int inner =
                ovn ? topology.attached(project, keys).size() : NetworkAcl.attached(keys).size();
        int order = atPort.compareTo(atBoundary);
        var deciding =
                names.subList(order < 0 ? inner : 0, order > 0 ? inner : names.size()).stream()
                        .distinct()
                        .toList();
        // Two limits may have no source in common.
        return new PortAccess(
                order == 0 && atPort == Level.LIMITED
                        ? Level.UNKNOWN
                        : order < 0 ? atBoundary : atPort,
                deciding);
    }

    private static Level level(AclFilter general, String protocol, Destination to) {
        var address = RangeSet.addresses(to.address());
        var matcher =
                new RuleMatcher(NetworkAcl.Direction.INGRESS, address, general.matcher().subnets());
        var filter =
                new AclFilter(
                        matcher,
                        general.rules(),
                        general.fallback(),
                        general.ovn(),
                        general.unread());
        var family = RangeSet.IPV4.contains(address) ? RangeSet.IPV4 : RangeSet.IPV6;
        var wanted =
                TrafficSet.of(
                        family.minus(matcher.subnets()),
                        AclRule.parse("protocol=" + protocol + " destination_port=" + to.ports()));
        var possible = filter.atMost().intersection(wanted);
        if (possible.isEmpty()) {
            return filter.permits()
                            .allMatch(rule -> matcher.atMost(rule).intersection(wanted).isEmpty())
                    ? Level.NO_RULE
                    : Level.DENIED;
        }
        var required = to.ports().isEmpty() ? RangeSet.NONE : wanted.destinationPorts();
        if (!possible.destinationPorts().contains(required)) {
            return Level.PARTLY;
        }
        var certain = filter.atLeast().intersection(wanted);
        if (certain.isEmpty() || !certain.destinationPorts().contains(required)) {
            return Level.UNKNOWN;
        }
        return wanted.minus(certain).isEmpty() ? Level.ALLOWED : Level.LIMITED;
    }
}
