package dev.pileus.model.acl.internal;

import dev.pileus.api.Instance;
import dev.pileus.model.acl.internal.NetworkAcl.Direction;
import dev.pileus.model.acl.internal.NicFilters.Reach;
import dev.pileus.model.resource.internal.SharedKind.Impact;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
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
    private final Set<NetworkAcl.Id> groups;

    /// Most NICs share their filters, so each change is evaluated once.
    private final Map<List<NicFilters>, Effect> evaluated = new HashMap<>();

    AclForecast(AclTopology before, AclTopology after) {
        this.before = before;
        this.after = after;
        groups = after.groups();
    }

    /// What happens to the connections in one direction.
    private enum Effect {
        CUT("acl.impact.cut", true),
        CONFINED("acl.impact.confined", true),
        MAYBE_CUT("acl.impact.maybe", true),
        NARROWED("acl.impact.narrowed", true),
        STILL_CUT("acl.impact.still", false),
        KEPT("acl.impact.kept", false),
        OPEN("acl.impact.open", false),
        UNCHANGED("config.impact.none", false);

        private final String key;
        private final boolean disrupts;

        Effect(String key, boolean disrupts) {
            this.key = key;
            this.disrupts = disrupts;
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
                    : Stream.of(new Impact(Phrase.of(key, nic, Phrase.of(traffic)), disrupts));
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
        if (left.isEmpty() && joined.isEmpty()) {
            return Stream.empty();
        }
        Function<Direction, Effect> effect =
                direction ->
                        evaluated.computeIfAbsent(
                                List.of(
                                        before.filters(project, from, direction),
                                        after.filters(project, to, direction)),
                                pair -> Effect.of(pair.getFirst(), pair.getLast()));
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
                                        true));
        return Stream.concat(
                in == out
                        ? in.on(name, "acl.traffic.all")
                        : Stream.concat(
                                in.on(name, "acl.traffic.ingress"),
                                out.on(name, "acl.traffic.egress")),
                regrouped);
    }
}
