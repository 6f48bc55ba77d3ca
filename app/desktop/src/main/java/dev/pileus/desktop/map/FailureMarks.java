package dev.pileus.desktop.map;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.forecast.RaftOverview;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// How the failure of some members would affect each member.
///
/// @param promoted the members that would probably become voters
/// @param stopsDatabase whether the database would lose its quorum
record FailureMarks(Set<String> failing, Set<String> promoted, boolean stopsDatabase) {
    static final FailureMarks NONE = new FailureMarks(Set.of(), Set.of(), false);

    enum Effect {
        NONE,
        FAILS,
        PROMOTED,
        LOSES_DATABASE
    }

    static FailureMarks of(ClusterImage image, Set<String> failing, FailureImpact impact) {
        var promoted =
                RaftOverview.of(image).successors().entrySet().stream()
                        .filter(_ -> impact.after().holds())
                        .filter(entry -> entry.getValue().stream().anyMatch(failing::contains))
                        .map(entry -> entry.getKey())
                        .collect(Collectors.toSet());
        return new FailureMarks(Set.copyOf(failing), promoted, impact.stopsDatabase());
    }

    /// Returns the impact of each failure domain's failure; empty if there is only one domain.
    static Map<String, FailureImpact> ofDomains(ClusterImage image) {
        var impacts = FailureImpact.ofDomains(image);
        return impacts.size() > 1 ? impacts : Map.of();
    }

    Effect on(CardContent card) {
        if (failing.contains(card.member())) {
            return Effect.FAILS;
        }
        if (stopsDatabase) {
            return card.isSilent() ? Effect.NONE : Effect.LOSES_DATABASE;
        }
        return promoted.contains(card.member()) ? Effect.PROMOTED : Effect.NONE;
    }
}
