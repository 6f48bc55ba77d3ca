package dev.pileus.model.networks.acl;

import dev.pileus.base.CommaList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The rules that are evaluated together for one direction of a NIC. Their order has no effect:
/// `drop` and `reject` come first, then `allow`, then the default action.
///
/// @param rules the active rules of all ACLs that have been read
/// @param fallback the default action, as a rule that matches everything
/// @param unread the names of the attached ACLs whose rules are not known
record AclFilter(
        RuleMatcher matcher,
        Set<AclRule> rules,
        AclRule fallback,
        boolean ovn,
        Set<String> unread) {
    private static final AclRule DNS = AclRule.parse("protocol=udp destination_port=53");

    /// Returns the connections that may pass.
    TrafficSet atMost() {
        if (!unread.isEmpty()) {
            return matcher.atMost(fallback);
        }
        var denied = TrafficSet.union(denials().stream().map(matcher::atLeast));
        var allowed = TrafficSet.union(rules.stream().filter(AclRule::allows).map(matcher::atMost));
        if (!fallback.allows()) {
            return allowed.minus(denied);
        }
        // Incus 7 puts "allow" first on OVN if the default action allowed when the ACL was
        // attached.
        return TrafficSet.union(
                Stream.of(matcher.atMost(fallback).minus(denied), ovn ? allowed : TrafficSet.NONE));
    }

    /// Returns the connections that pass for certain, with their replies.
    TrafficSet atLeast() {
        return TrafficSet.union(permits().map(matcher::atLeast))
                .minus(TrafficSet.union(hindrances().stream().map(matcher::atMost)));
    }

    /// Returns whether a connection passes, provided that the groups in the rules have members.
    boolean passesSome() {
        return permits().anyMatch(rule -> matcher.escapes(rule, hindrances()))
                || !atLeast().isEmpty();
    }

    boolean passesAll() {
        return matcher.atMost(fallback).minus(atLeast()).isEmpty();
    }

    /// Returns whether all that an earlier filter let pass is certain to pass this one.
    boolean keepsAllOf(AclFilter earlier) {
        boolean onlyOpens =
                matcher.equals(earlier.matcher)
                        && fallback.equals(earlier.fallback)
                        && unread.equals(earlier.unread)
                        && earlier.rules.stream().filter(AclRule::allows).allMatch(rules::contains)
                        && earlier.rules.containsAll(hindrances());
        boolean comparable = !namesPorts() && (!earlier.namesPorts() || passesAll());
        return onlyOpens
                || (comparable
                        && earlier.atMost().minus(atLeast()).isEmpty()
                        && keepsDnsOf(earlier));
    }

    /// OVN matches `@internal` and `@external` by switch port. The subnet only approximates that,
    /// since other addresses may be routed to a NIC.
    private boolean namesPorts() {
        return rules.stream()
                .flatMap(rule -> CommaList.items(rule.source() + "," + rule.destination()).stream())
                .anyMatch(Set.of("@internal", "@external")::contains);
    }

    /// Returns whether the default action takes over from an `allow` rule of an earlier filter.
    boolean leavesToDefault(AclFilter earlier) {
        return fallback.allows()
                && !earlier.rules.stream().filter(AclRule::allows).allMatch(rules::contains);
    }

    /// OVN exempts DNS queries from the default action, but not from `drop` and `reject` rules.
    private boolean keepsDnsOf(AclFilter earlier) {
        var added = denials().stream().filter(rule -> !earlier.rules.contains(rule));
        return !ovn
                || matcher.direction() == NetworkAcl.Direction.INGRESS
                || TrafficSet.union(added.map(matcher::atMost))
                        .intersection(matcher.atMost(DNS))
                        .minus(TrafficSet.union(earlier.denials().stream().map(matcher::atLeast)))
                        .isEmpty();
    }

    Stream<AclRule> permits() {
        return unread.isEmpty()
                ? Stream.concat(rules.stream(), Stream.of(fallback)).filter(AclRule::allowsReplies)
                : Stream.empty();
    }

    /// Returns the denials and the stateless rules. The latter turn off the tracking of replies,
    /// even where an `allow` rule also matches.
    private List<AclRule> hindrances() {
        return rules.stream().filter(rule -> !rule.allowsReplies()).toList();
    }

    private List<AclRule> denials() {
        return rules.stream().filter(rule -> !rule.allows()).toList();
    }
}
