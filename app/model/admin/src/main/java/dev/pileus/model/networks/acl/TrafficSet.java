package dev.pileus.model.networks.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A set of connections of one NIC in one direction.
///
/// @param blocks each the product of four sets: the peer's addresses, the protocols, the source
///   ports or ICMP types, and the destination ports or ICMP codes
record TrafficSet(List<List<RangeSet>> blocks) {
    static final TrafficSet NONE = new TrafficSet(List.of());

    TrafficSet {
        blocks =
                blocks.stream()
                        .filter(block -> block.stream().noneMatch(RangeSet::isEmpty))
                        .toList();
    }

    /// Returns the connections with some peers that have a rule's protocol and ports.
    static TrafficSet of(RangeSet peers, AclRule rule) {
        int protocol = AclRule.PROTOCOLS.indexOf(rule.protocol());
        boolean icmp = rule.protocol().startsWith("icmp");
        var family = rule.protocol().equals("icmp4") ? RangeSet.IPV4 : RangeSet.IPV6;
        return new TrafficSet(
                List.of(
                        List.of(
                                icmp ? peers.intersection(family) : peers,
                                // The index -1 stands for all other protocols.
                                RangeSet.of(
                                        protocol,
                                        rule.protocol().isEmpty()
                                                ? AclRule.PROTOCOLS.size() - 1
                                                : protocol),
                                RangeSet.numbers(icmp ? rule.icmpType() : rule.sourcePort()),
                                RangeSet.numbers(
                                        icmp ? rule.icmpCode() : rule.destinationPort()))));
    }

    static TrafficSet union(Stream<TrafficSet> sets) {
        return new TrafficSet(sets.flatMap(set -> set.blocks.stream()).toList());
    }

    boolean isEmpty() {
        return blocks.isEmpty();
    }

    RangeSet destinationPorts() {
        return blocks.stream().map(List::getLast).reduce(RangeSet.NONE, RangeSet::union);
    }

    TrafficSet intersection(TrafficSet other) {
        return new TrafficSet(
                blocks.stream()
                        .flatMap(block -> other.blocks.stream().map(one -> common(block, one)))
                        .toList());
    }

    TrafficSet minus(TrafficSet other) {
        var rest = this;
        for (var removed : other.blocks) {
            rest =
                    new TrafficSet(
                            rest.blocks.stream()
                                    .flatMap(block -> outside(block, removed))
                                    .toList());
        }
        return rest;
    }

    private static List<RangeSet> common(List<RangeSet> block, List<RangeSet> other) {
        return IntStream.range(0, block.size())
                .mapToObj(axis -> block.get(axis).intersection(other.get(axis)))
                .toList();
    }

    /// Splits what is left of a block into disjoint blocks, one for each axis.
    private static Stream<List<RangeSet>> outside(List<RangeSet> block, List<RangeSet> removed) {
        var common = common(block, removed);
        if (common.stream().anyMatch(RangeSet::isEmpty)) {
            return Stream.of(block);
        }
        return IntStream.range(0, block.size())
                .mapToObj(axis -> {
                    var piece = new ArrayList<>(common.subList(0, axis));
                    piece.add(block.get(axis).minus(removed.get(axis)));
                    piece.addAll(block.subList(axis + 1, block.size()));
                    return piece;
                });
    }
}
