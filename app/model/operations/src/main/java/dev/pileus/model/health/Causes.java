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

    Causes(List<Finding> findings) {
        var candidates = new HashMap<Entity, List<Finding>>();
        for (var finding : findings) {
            if (EFFECTS.containsKey(finding.code())) {
                finding.entities()
                        .forEach(entity ->
                                candidates
                                        .computeIfAbsent(entity, _ -> new ArrayList<>())
                                        .add(finding));
            }
        }
        for (var finding : findings) {
            var nearby =
                    finding.places().isEmpty()
                            ? List.<Finding>of()
                            : candidates.getOrDefault(
                                    finding.places().getFirst().entity(), List.of());
            nearby.stream()
                    .filter(cause -> explains(cause, finding))
                    .max(Comparator.comparingInt(cause -> cause.places().size()))
                    .ifPresentOrElse(cause -> link(cause, finding), () -> independent.add(finding));
        }
    }

    private static boolean explains(Finding cause, Finding effect) {
        return EFFECTS.getOrDefault(cause.code(), Set.of()).contains(effect.code())
                && cause.severity().compareTo(effect.severity()) >= 0
                && (cause.code() != effect.code() || cause.places().size() > effect.places().size())
                && cause.entities().containsAll(effect.entities());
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
