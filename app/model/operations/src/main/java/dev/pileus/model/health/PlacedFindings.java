package dev.pileus.model.health;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.status.MemberStanding;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The findings about each member, instance, pool and network. Travels with a `ClusterImage` as an
/// observation. Leaves out muted findings, and effects, in whose places their cause stands.
///
/// @param byEntity the most serious first
public record PlacedFindings(Map<Entity, List<Placed>> byEntity) {
    public static final PlacedFindings NONE = new PlacedFindings(Map.of());

    /// A finding at one of its places.
    ///
    /// @param evidence the finding's, with its effects
    public record Placed(Finding finding, Phrase brief, Phrase evidence) {
        public Tone tone() {
            return finding.severity().tone();
        }

        private boolean isOutage() {
            return switch (finding.code()) {
                case HALF_CREATED, AUTOSTART_FAILED, STOPPED_ITSELF, LEFT_PAUSED, UNFINISHED_MOVE ->
                        true;
                default -> false;
            };
        }
    }

    public static PlacedFindings of(HealthReport report) {
        var causes = report.causes();
        var byEntity = new HashMap<Entity, List<Placed>>();
        for (var finding : causes.independent()) {
            var evidence = causes.evidence(finding);
            for (var place : finding.places()) {
                byEntity.computeIfAbsent(place.entity(), _ -> new ArrayList<>())
                        .add(new Placed(finding, place.brief(), evidence));
            }
        }
        return new PlacedFindings(Map.copyOf(byEntity));
    }

    public static PlacedFindings in(ClusterImage image) {
        return image.observations().get(PlacedFindings.class).orElse(NONE);
    }

    public List<Placed> about(Subject subject) {
        return subject instanceof Entity entity
                ? byEntity.getOrDefault(entity, List.of())
                : List.of();
    }

    /// Returns the most serious error or warning about a subject. A note colours nothing.
    public Optional<Placed> worst(Subject subject) {
        return serious(subject).findFirst();
    }

    /// Returns the worst finding about a member, unless its standing already says that something is
    /// amiss.
    public Optional<Placed> worst(String member, MemberStanding standing) {
        return worst(new Entity.Member(member)).filter(_ -> standing.tone() == Tone.OK);
    }

    /// Returns the most serious error or warning that says why an instance is down or cut off. It
    /// takes the place of the instance's state.
    public Optional<Placed> outageOf(InstanceKey instance) {
        return serious(instance).filter(Placed::isOutage).findFirst();
    }

    /// Returns the most serious of an instance's other errors and warnings, which stands beside its
    /// state.
    public Optional<Placed> riskOf(InstanceKey instance) {
        return serious(instance).filter(placed -> !placed.isOutage()).findFirst();
    }

    /// Returns the colour of an instance's state, or that of its outage.
    public Tone tone(Instance instance, boolean unknown) {
        return outageOf(InstanceKey.of(instance))
                .filter(_ -> !unknown)
                .map(Placed::tone)
                .orElse(States.tone(instance, unknown));
    }

    private Stream<Placed> serious(InstanceKey instance) {
        return serious(new Entity.Instance(instance.project(), instance.name()));
    }

    private Stream<Placed> serious(Subject subject) {
        return about(subject).stream()
                .filter(placed -> placed.finding().severity() != Severity.NOTE);
    }
}
