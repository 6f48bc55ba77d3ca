package dev.pileus.model.compare;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What is known about one member. A trait without a value is unknown: neither equal nor different.
///
/// @param listed the kinds of which the member has named all that it has, so that it lacks the rest
/// @param partial whether a request has failed or was refused
public record MemberTraits(Map<Trait, String> values, Set<Trait.Kind> listed, boolean partial) {
    public static final MemberTraits NONE = of(Map.of());

    public MemberTraits {
        values = Map.copyOf(values);
        listed = Set.copyOf(listed);
    }

    public static MemberTraits of(Map<Trait, String> values) {
        return new MemberTraits(values, Set.of(), false);
    }

    Optional<String> value(Trait trait) {
        var value = values.get(trait);
        return value == null && listed.contains(trait.kind())
                ? Optional.of(Trait.UNSET)
                : Optional.ofNullable(value);
    }

    /// Returns the traits of both.
    public MemberTraits and(MemberTraits other) {
        var allValues = new HashMap<>(values);
        allValues.putAll(other.values);
        var allListed = EnumSet.noneOf(Trait.Kind.class);
        allListed.addAll(listed);
        allListed.addAll(other.listed);
        return new MemberTraits(allValues, allListed, partial || other.partial);
    }

    /// Drops the traits whose differences are only shown, which are most.
    public MemberTraits thatCanMatter() {
        var kept = new HashMap<>(values);
        kept.keySet().removeIf(trait -> !trait.kind().canMatter());
        return new MemberTraits(kept, listed, partial);
    }

    /// Returns whether a request has failed or an interface is not up, as happens for a moment
    /// while a daemon starts.
    public boolean isUnsettled() {
        return partial
                || values.entrySet().stream()
                        .filter(entry -> entry.getKey().kind().isLinkState())
                        .anyMatch(entry -> !entry.getValue().equals(Trait.UP));
    }
}
