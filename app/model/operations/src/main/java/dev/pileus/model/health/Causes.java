package dev.pileus.model.health;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Tells which findings are only effects of another, so that a cause and its effects are shown and
/// counted as one. An effect is no graver than its cause, and lies wholly within its places.
public final class Causes {
    private static final Map<CheckCode, Set<CheckCode>> EFFECTS =
            Map.of(
                    CheckCode.MEMBER_OFFLINE,
                            Set.of(CheckCode.NO_SPARE_VOTE, CheckCode.OVN_DATABASES),
                    CheckCode.MEMBER_SILENT,
                            Set.of(CheckCode.NO_SPARE_VOTE, CheckCode.OVN_DATABASES),
                    CheckCode.HALF_CREATED,
                            Set.of(
                                    CheckCode.HALF_CREATED,
                                    CheckCode.AUTOSTART_FAILED,
                                    CheckCode.STOPPED_ITSELF),
                    CheckCode.UNFINISHED_MOVE, Set.of(CheckCode.LEFT_PAUSED));

    private final List<Finding> independent = new ArrayList<>();
    private final Map<Key, Finding> causes = new HashMap<>();
    private final Map<Key, List<Finding>> effects = new HashMap<>();

    private record Key(CheckCode code, String subject) {
        static Key of(Finding finding) {
            return new Key(finding.code(), finding.subject());
        }
    }

    private record Candidate(Finding finding, Set<Entity> entities) {
        boolean explains(Finding effect) {
            return EFFECTS.getOrDefault(finding.code(), Set.of()).contains(effect.code())
                    && finding.severity().compareTo(effect.severity()) >= 0
                    && (finding.code() != effect.code() || repeats(effect))
                    && effect.places().stream()
                            .map(Finding.Place::entity)
                            .allMatch(entities::contains);
        }

        /// Returns whether a finding of the same check only names a pool or network for which this
        /// one also knows the member.
        private boolean repeats(Finding effect) {
            return entities.size() > 1
                    && effect.places().size() == 1
                    && !(effect.places().getFirst().entity() instanceof Entity.Member);
        }
    }

    Causes(List<Finding> findings) {
        var candidates = candidates(findings);
        for (var finding : findings) {
            var nearby =
                    finding.places().isEmpty()
                            ? null
                            : candidates.get(finding.places().getFirst().entity());
            if (nearby == null) {
                independent.add(finding);
                continue;
            }
            nearby.stream()
                    .filter(cause -> cause.explains(finding))
                    .max(Comparator.comparingInt(cause -> cause.entities().size()))
                    .ifPresentOrElse(
                            cause -> link(cause.finding(), finding),
                            () -> independent.add(finding));
        }
    }

    /// Returns the findings that can explain others, by each of their places.
    private static Map<Entity, List<Candidate>> candidates(List<Finding> findings) {
        var byEntity = new HashMap<Entity, List<Candidate>>();
        for (var finding : findings) {
            if (EFFECTS.containsKey(finding.code())) {
                var entities =
                        finding.places().stream()
                                .map(Finding.Place::entity)
                                .collect(Collectors.toSet());
                var candidate = new Candidate(finding, entities);
                entities.forEach(entity ->
                        byEntity.computeIfAbsent(entity, _ -> new ArrayList<>()).add(candidate));
            }
        }
        return byEntity;
    }

    private void link(Finding cause, Finding effect) {
        causes.put(Key.of(effect), cause);
        effects.computeIfAbsent(Key.of(cause), _ -> new ArrayList<>()).add(effect);
    }

    /// Returns the findings that no other explains, in the report's order.
    public List<Finding> independent() {
        return List.copyOf(independent);
    }

    public Optional<Finding> causeOf(Finding effect) {
        return Optional.ofNullable(causes.get(Key.of(effect)));
    }

    public List<Finding> effectsOf(Finding cause) {
        return List.copyOf(effects.getOrDefault(Key.of(cause), List.of()));
    }

    /// Returns a finding's evidence, followed by its effect on the database, which reaches beyond
    /// the finding's places.
    public Phrase evidence(Finding cause) {
        var sentences = new ArrayList<>(List.of(cause.evidence()));
        effectsOf(cause).stream()
                .filter(effect -> effect.code() == CheckCode.NO_SPARE_VOTE)
                .forEach(effect -> sentences.add(Phrase.of("health.effect", effect.headline())));
        return sentences.size() == 1 ? cause.evidence() : new Phrase.Joined(" ", sentences);
    }
}
