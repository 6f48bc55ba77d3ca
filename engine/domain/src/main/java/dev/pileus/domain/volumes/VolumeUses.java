package dev.pileus.domain.volumes;

import dev.pileus.api.Flags;
import dev.pileus.database.Reader;
import dev.pileus.domain.Urls;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.VolumeSource;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Finds the objects that use a volume: instances that can reach it, and profiles.
final class VolumeUses {
    private static final String PROFILES =
            """
            SELECT DISTINCT o.name AS project, p.name AS profile
            FROM profiles_devices_config pool
            JOIN profiles_devices_config source ON source.profile_device_id = pool.profile_device_id
            JOIN profiles_devices d ON d.id = pool.profile_device_id
            JOIN profiles p ON p.id = d.profile_id
            JOIN projects o ON o.id = p.project_id
            WHERE pool.key = 'pool' AND pool.value = ? AND source.key = 'source'
            AND instr(source.value || '/', ? || '/') = 1
            ORDER BY o.name, p.name\
            """;

    private VolumeUses() {}

    /// Returns the URLs of the instances, then of the profiles, that use the volume.
    static List<String> urls(Reader reader, StoredVolume volume) {
        return Stream.concat(
                        instances(reader, volume).stream(),
                        reader.select(PROFILES, volume.pool(), volume.name()).stream()
                                .filter(row -> sees(reader, row.text("project"), volume))
                                .map(row ->
                                        Urls.in(
                                                row.text("project"),
                                                "profiles",
                                                row.text("profile"))))
                .toList();
    }

    /// Returns the URLs of the instances that have the volume as a disk.
    static List<String> instances(Reader reader, StoredVolume volume) {
        return near(reader, volume).stream()
                .filter(instance -> has(reader, instance, volume))
                .map(StoredInstance::url)
                .toList();
    }

    /// Returns the instances that have the volume as a disk that is not read-only.
    static List<StoredInstance> writers(Reader reader, StoredVolume volume) {
        return near(reader, volume).stream()
                .filter(instance ->
                        writes(instance, volume) && sees(reader, instance.project(), volume))
                .toList();
    }

    private static boolean writes(StoredInstance instance, StoredVolume volume) {
        return instance.expandedDevices().values().stream()
                .anyMatch(device ->
                        names(device, volume) && !Flags.isOn(device.getOrDefault("readonly", "")));
    }

    private static List<StoredInstance> near(Reader reader, StoredVolume volume) {
        return volume.shared() ? Instances.all(reader) : Instances.on(reader, volume.member());
    }

    static boolean has(Reader reader, StoredInstance instance, StoredVolume volume) {
        return instance.expandedDevices().values().stream()
                        .anyMatch(device -> names(device, volume))
                && sees(reader, instance.project(), volume);
    }

    private static boolean names(Map<String, String> device, StoredVolume volume) {
        return "disk".equals(device.get("type"))
                && volume.pool().equals(device.get("pool"))
                && volume.name().equals(VolumeSource.of(device).volume());
    }

    private static boolean sees(Reader reader, String project, StoredVolume volume) {
        return Projects.owner(reader, project, Feature.STORAGE_VOLUMES)
                .name()
                .equals(volume.project());
    }
}
