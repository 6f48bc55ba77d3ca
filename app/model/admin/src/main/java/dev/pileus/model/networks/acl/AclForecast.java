package dev.pileus.model.networks.acl;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.networks.acl.NetworkAcl.Direction;
import dev.pileus.model.networks.acl.NicFilters.Reach;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.SharedKind.Impact;
import dev.pileus.model.resources.SharedKind.Impact.Harm;
import dev.pileus.model.text.Phrase;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Forecasts what the edit of an ACL, network, profile or instance does to the traffic of
/// instances. Not thread-safe.
final class AclForecast {
    private final AclTopology before;
    private final AclTopology after;
    private final List<Instance> instances;
    private final Set<NetworkAcl.Id> groups;

    /// Most NICs share their filters, so each change is evaluated once.
    private final Map<List<NicFilters>, Effect> evaluated = new HashMap<>();

    /// For each direction, the OVN networks on which a NIC's default action will stop connections.
    private final Map<Direction, Set<Entity.Network>> guarded = new EnumMap<>(Direction.class);

    AclForecast(AclTopology before, AclTopology after, List<Instance> instances) {
        this.instances = instances;
        this.before = before;
        this.after = after;
        groups = after.groups();
    }

    /// What happens to the connections in one direction.
    private enum Effect {
        CUT("acl.impact.cut", Harm.CUT_OFF),
        CONFINED("acl.impact.confined", Harm.DISRUPTED),
        MAYBE_CUT("acl.impact.maybe", Harm.DISRUPTED),
        NARROWED("acl.impact.narrowed", Harm.LIMITED),
        STILL_CUT("acl.impact.still", Harm.NONE),
        KEPT("acl.impact.kept", Harm.NONE),
        OPEN("acl.impact.open", Harm.NONE),
        UNCHANGED("config.impact.none", Harm.NONE);

        private final String key;
        private final Harm harm;

        Effect(String key, Harm harm) {
            this.key = key;
            this.harm = harm;
        }

        static Effect of(NicFilters before, NicFilters after) {
            if (before.equals(after)) {
                return UNCHANGED;
            }
            var earlier = before.reach();
            boolean keeps = earlier == Reach.NONE || after.keepsAllOf(before);
            return switch (after.reach()) {
                case NONE -> keeps ? STILL_CUT : CUT;
                case BRIDGE -> keeps ? KEPT : earlier == Reach.BRIDGE ? NARROWED : CONFINED;
                case UNKNOWN -> keeps ? KEPT : MAYBE_CUT;
                case SOME -> after.passesAll() ? OPEN : keeps ? KEPT : NARROWED;
            };
        }

        Stream<Impact> on(String nic, String traffic) {
            return this == UNCHANGED
                    ? Stream.empty()
                    : Stream.of(new Impact(Phrase.of(key, nic, Phrase.of(traffic)), harm));
        }
    }

    List<Impact> impacts(Instance instance) {
        var earlier = before.nics(instance);
        return after.nics(instance).entrySet().stream()
                .flatMap(nic ->
                        impacts(
                                instance.project(),
                                nic.getKey(),
                                earlier.getOrDefault(nic.getKey(), Map.of()),
                                nic.getValue()))
                .toList();
    }

    private Stream<Impact> impacts(
            String project, String name, Map<String, String> from, Map<String, String> to) {
        var left = before.attached(project, from);
        var joined = after.attached(project, to);
        if (before.filtering(project, from).isEmpty() && after.filtering(project, to).isEmpty()) {
            return Stream.empty();
        }
        Function<Direction, Effect> effect =
                direction -> {
                    var earlier = before.filters(project, from, direction);
                    var later = after.filters(project, to, direction);
                    var own =
                            evaluated.computeIfAbsent(
                                    List.of(earlier, later), _ -> Effect.of(earlier, later));
                    // On OVN, an "allow" rule at one end overrides the default action of the other.
                    // So does the default action for egress.
                    boolean yields =
                            later.port().leavesToDefault(earlier.port())
                                    || (direction == Direction.EGRESS
                                            && joined.isEmpty()
                                            && !left.isEmpty()
                                            && earlier.port().fallback().allows());
                    return own.harm == Harm.NONE && yields && hasGuardedPeer(project, to, direction)
                            ? Effect.NARROWED
                            : own;
                };
        var in = effect.apply(Direction.INGRESS);
        var out = effect.apply(Direction.EGRESS);
        var regrouped =
                Stream.concat(left.stream(), joined.stream())
                        .filter(id ->
                                groups.contains(id) && left.contains(id) != joined.contains(id))
                        .map(id ->
                                new Impact(
                                        Phrase.of(
                                                left.contains(id)
                                                        ? "acl.impact.leaves"
                                                        : "acl.impact.joins",
                                                id.name()),
                                        Harm.DISRUPTED));
        return Stream.concat(
                in == out
                        ? in.on(name, "acl.traffic.all")
                        : Stream.concat(
                                in.on(name, "acl.traffic.ingress"),
                                out.on(name, "acl.traffic.egress")),
                regrouped);
    }

    private boolean hasGuardedPeer(String project, Map<String, String> nic, Direction direction) {
        var opposite = direction == Direction.INGRESS ? Direction.EGRESS : Direction.INGRESS;
        return after.network(project, nic)
                .map(ResourceKinds.NETWORK::subject)
                .filter(guarded.computeIfAbsent(opposite, this::findGuarded)::contains)
                .isPresent();
    }

    private Set<Entity.Network> findGuarded(Direction direction) {
        var found = new HashSet<Entity.Network>();
        for (var instance : instances) {
            for (var nic : after.nics(instance).values()) {
                var port = after.filters(instance.project(), nic, direction).port();
                if (port.ovn() && !port.fallback().allows() && !port.passesAll()) {
                    after.network(instance.project(), nic)
                            .map(ResourceKinds.NETWORK::subject)
                            .ifPresent(found::add);
                }
            }
        }
        return found;
    }
}
