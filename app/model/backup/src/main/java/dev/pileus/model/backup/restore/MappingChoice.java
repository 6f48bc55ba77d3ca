package dev.pileus.model.backup.restore;

import java.util.List;

/// Where a pool, network or member of a backup can go.
///
/// @param targets those that the target has, and the source itself if it is creatable
/// @param preset the choice unless the user makes one
/// @param creatable whether the target lacks the source, which will be created if it is chosen
public record MappingChoice(
        Kind kind, String source, List<String> targets, String preset, boolean creatable) {
    public MappingChoice {
        targets = List.copyOf(targets);
    }

    public enum Kind {
        POOL,
        NETWORK,
        MEMBER
    }
}
