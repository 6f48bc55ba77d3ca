package dev.pileus.domain.moves;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.database.Reader;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.VolumeSource;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.volumes.Volumes;
import java.util.Map;
import java.util.TreeMap;

/// Checks before a migration that the target member has the instance's custom volumes, which do not
/// migrate with it.
final class LocalVolumes {
    private LocalVolumes() {}

    /// Checks that the target member has every custom volume that the instance requires.
    ///
    /// @throws ApiException 400 if one is missing
    static void requireOn(Reader reader, StoredInstance instance, Member home) {
        var owner = Projects.owner(reader, instance.project(), Feature.STORAGE_VOLUMES).name();
        new TreeMap<>(instance.expandedDevices())
                .forEach((name, keys) -> {
                    var pool = keys.getOrDefault("pool", "");
                    var source = VolumeSource.of(keys).volume();
                    if (isVolume(keys)
                            && Volumes.all(reader).stream()
                                    .noneMatch(volume ->
                                            volume.isOn(home.id())
                                                    && volume.pool().equals(pool)
                                                    && volume.project().equals(owner)
                                                    && volume.name().equals(source))) {
                        throw new ApiException(
                                400,
                                "Storage volume \"%s\" for disk \"%s\" is not on member \"%s\""
                                        .formatted(source, name, home.name()));
                    }
                });
    }

    private static boolean isVolume(Map<String, String> keys) {
        return "disk".equals(keys.get("type"))
                && !keys.getOrDefault("pool", "").isEmpty()
                && !keys.getOrDefault("source", "").isEmpty()
                && Flags.isOn(keys.getOrDefault("required", "true"));
    }
}
