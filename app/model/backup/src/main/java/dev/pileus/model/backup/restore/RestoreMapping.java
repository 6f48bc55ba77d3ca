package dev.pileus.model.backup.restore;

import java.util.Map;

/// Names on the target, by the names in a backup. A name without an entry gets its
/// [MappingChoice#preset].
///
/// @param networks managed networks, and host interfaces that are a `parent`
public record RestoreMapping(
        Map<String, String> pools, Map<String, String> networks, Map<String, String> members) {
    public static final RestoreMapping NONE = new RestoreMapping(Map.of(), Map.of(), Map.of());

    public RestoreMapping {
        pools = Map.copyOf(pools);
        networks = Map.copyOf(networks);
        members = Map.copyOf(members);
    }

    Map<String, String> of(MappingChoice.Kind kind) {
        return switch (kind) {
            case POOL -> pools;
            case NETWORK -> networks;
            case MEMBER -> members;
        };
    }
}
