package dev.pileus.model.networks;

import dev.pileus.api.Network;
import dev.pileus.base.IpLiterals;
import dev.pileus.base.Subnet;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.networks.acl.PortAccess;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds what a change of a forward or load balancer does, and what prevents it.
record ListenerReview(NetworkItem.Id id, Network network, ClusterImage image) {
    private static final int NAMED = 3;
    private static final int LINES = 6;
    private static final int SSH = 22;

    KindReview of(List<PortRoute> before, List<PortRoute> after, Optional<Phrase> fault) {
        var obstacle = fault.or(this::memberFault);
        if (obstacle.isPresent()) {
            return KindReview.refusal(obstacle.get());
        }
        var survey = NetworkSurvey.unasked(network, image);
        var marks = new PortMarks(image.observations().get(NetworkSurvey.class).orElse(survey));
        var cautions = new ArrayList<Remark>();
        cautions.addAll(
                summary(Tone.CAUTION, "networks.plan.ends", missing(before, after), survey.book()));
        var added = missing(after, before);
        for (var route : added) {
            var mark = marks.of(route);
            if (mark.tone() == Tone.CAUTION) {
                cautions.add(
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of("networks.plan.futile", route.publishedAt()),
                                mark.headline()));
            }
            image.members().stream()
                    .filter(member -> captures(route, member))
                    .forEach(member ->
                            cautions.add(
                                    Remark.danger(
                                            "networks.plan.captures",
                                            member.name(),
                                            route.publishedAt())));
        }
        var silent =
                image.members().stream()
                        .filter(MemberImage::isSilent)
                        .map(MemberImage::name)
                        .toList();
        if (network.type().equals("ovn") && !silent.isEmpty()) {
            cautions.add(
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("networks.plan.silent", Phrase.firstOf(silent, NAMED, ", ")),
                            Phrase.of("networks.plan.silent.detail")));
        }
        return new KindReview(
                List.of(),
                cautions,
                summary(Tone.NEUTRAL, "networks.plan.leads", added, survey.book()));
    }

    /// Returns one remark with a line for each of the first routes; none if there are no routes.
    private static List<Remark> summary(
            Tone tone, String key, List<PortRoute> routes, AddressBook book) {
        var lines = new ArrayList<Phrase>();
        routes.stream()
                .limit(LINES)
                .forEach(route ->
                        lines.add(Phrase.of(key, route.publishedAt(), route.leadsTo(book))));
        if (routes.size() > LINES) {
            lines.add(Phrase.more(routes.size() - LINES));
        }
        return lines.isEmpty()
                ? List.of()
                : List.of(new Remark(tone, new Phrase.Joined("\n", lines)));
    }

    /// Returns the routes with those of their targets that the other routes lack.
    private static List<PortRoute> missing(List<PortRoute> routes, List<PortRoute> others) {
        var kept =
                others.stream()
                        .flatMap(route -> route.targets().stream().map(route::to))
                        .collect(Collectors.toSet());
        return routes.stream()
                .filter(route -> !others.contains(route))
                .flatMap(route -> {
                    var lost =
                            route.targets().stream()
                                    .filter(one -> !kept.contains(route.to(one)))
                                    .toList();
                    return lost.isEmpty() && !route.targets().isEmpty()
                            ? Stream.empty()
                            : Stream.of(
                                    new PortRoute(
                                            route.owner(), route.protocol(), route.ports(), lost));
                })
                .toList();
    }

    private Optional<Phrase> memberFault() {
        if (!network.type().equals("bridge") || image.members().isEmpty()) {
            return Optional.empty();
        }
        var member = image.member(id.member());
        return member.isEmpty()
                ? Optional.of(Phrase.of("networks.bad.member"))
                : member.filter(MemberImage::isSilent)
                        .map(one -> Phrase.of("networks.plan.silent", one.name()));
    }

    /// Returns whether a route takes over the port of a member's API or SSH server.
    private static boolean captures(PortRoute route, MemberImage member) {
        var api = member.member().url().replaceFirst(".*:", "");
        return route.listensAt(member)
                && (route.isDefault()
                        || (route.protocol().equals("tcp")
                                && PortAccess.ports(route.ports())
                                        .intersects(PortAccess.ports(SSH + "," + api))));
    }

    /// Returns the first malformed or conflicting value. Which listen addresses an uplink permits
    /// differs between versions, and is left to the server.
    static Optional<Phrase> fault(NetworkItem.Id id, List<PortRoute> routes, Network network) {
        // LXD would replace 0.0.0.0 with an address that the plan and its undo do not know.
        if (IpLiterals.parse(id.name()).filter(one -> !one.isAnyLocalAddress()).isEmpty()) {
            return Optional.of(Phrase.of("networks.bad.listen"));
        }
        var taken = new HashMap<String, BitSet>();
        for (var route : routes) {
            var ports = PortAccess.ports(route.ports());
            if (ports.isEmpty() && !route.isDefault()) {
                return Optional.of(Phrase.of("acl.bad.port", route.ports()));
            }
            var earlier = taken.computeIfAbsent(route.protocol(), _ -> new BitSet());
            if (earlier.intersects(ports)) {
                return Optional.of(Phrase.of("networks.bad.taken", route.publishedAt()));
            }
            earlier.or(ports);
        }
        return routes.stream()
                .flatMap(route ->
                        route.targets().stream()
                                .flatMap(target -> targetFault(route, target, network).stream()))
                .findFirst();
    }

    private static Optional<Phrase> targetFault(
            PortRoute route, PortRoute.Target target, Network network) {
        boolean ipv6 = route.owner().name().contains(":");
        var subnet =
                Subnet.parse(
                        network.config().getOrDefault(ipv6 ? "ipv6.address" : "ipv4.address", ""));
        if (IpLiterals.parse(target.address()).isEmpty()
                || target.address().contains(":") != ipv6
                || subnet.filter(one -> !one.contains(target.address())).isPresent()) {
            return Optional.of(
                    Phrase.of(
                            "networks.bad.target",
                            target.address(),
                            ipv6 ? "IPv6" : "IPv4",
                            network.name()));
        }
        return !route.isDefault() && PortAccess.ports(target.ports()).isEmpty()
                ? Optional.of(Phrase.of("acl.bad.port", target.ports()))
                : Optional.empty();
    }
}
