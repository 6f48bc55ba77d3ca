package dev.pileus.model.health;

import dev.pileus.api.Warning;
import dev.pileus.model.store.internal.Availability;
import java.util.List;
import java.util.Map;

/// The pools and networks whose status is `Unavailable` on a member. They supply the names for
/// warnings with an empty `entity_url`, such as those of Incus 7 about networks.
record UnavailableNames(Map<Scope, List<String>> names) {
    static final UnavailableNames NONE = new UnavailableNames(Map.of());
    static final String POOL_WARNING = Availability.POOL_WARNING;
    static final String NETWORK_WARNING = Availability.NETWORK_WARNING;

    UnavailableNames {
        names = Map.copyOf(names);
    }

    /// The pools, or the networks, of one member.
    record Scope(String warningType, String member) {
        static Scope of(Warning warning) {
            return new Scope(warning.type(), warning.location());
        }
    }

    /// Returns the unresolved warnings about a pool or network that they do not name.
    static List<Warning> unnamed(List<Warning> warnings) {
        return warnings.stream()
                .filter(one ->
                        one.type().equals(POOL_WARNING) || one.type().equals(NETWORK_WARNING))
                .filter(one -> one.entityUrl().isEmpty() && !one.status().equals("resolved"))
                .toList();
    }

    List<String> of(Warning warning) {
        return names.getOrDefault(Scope.of(warning), List.of());
    }
}
