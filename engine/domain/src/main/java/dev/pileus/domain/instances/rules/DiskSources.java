package dev.pileus.domain.instances.rules;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.database.Database;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.VolumeSource;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.PoolVolume;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/// Resolves the sources of disk devices: host files and directories, and custom volumes.
public final class DiskSources {
    private final Database database;
    private final InstanceVolumes volumes;
    private final BiPredicate<Path, Path> exists;
    private final Function<PoolVolume, Path> mounter;

    /// Creates a resolver for disk sources.
    ///
    /// @param exists tests whether a path (second argument) exists in a host directory (first
    ///   argument) that symbolic links must not leave
    /// @param mounter mounts a custom volume, taking it from another member if necessary
    public DiskSources(
            Database database,
            InstanceVolumes volumes,
            BiPredicate<Path, Path> exists,
            Function<PoolVolume, Path> mounter) {
        this.mounter = mounter;
        this.database = database;
        this.volumes = volumes;
        this.exists = exists;
    }

    /// Returns the mount for a non-root disk, and mounts its volume on the host; empty if its
    /// source is missing and not required.
    public Optional<ContainerSpec.Mount> mount(
            StoredInstance instance, String device, Map<String, String> keys) {
        return resolve(
                instance,
                device,
                keys,
                volume -> {
                    var path = mounter.apply(volume);
                    if (!instance.flag("security.privileged")) {
                        volume.requireIdmap(isOn(keys, "readonly"));
                    }
                    return path;
                });
    }

    /// Checks that the source of a required non-root disk is on this member, and mounts nothing.
    void check(StoredInstance instance, String device, Map<String, String> keys) {
        var _ = resolve(instance, device, keys, PoolVolume::path);
    }

    private Optional<ContainerSpec.Mount> resolve(
            StoredInstance instance,
            String device,
            Map<String, String> keys,
            Function<PoolVolume, Path> locate) {
        var pool = keys.getOrDefault("pool", "");
        var inVolume = VolumeSource.of(keys);
        var source = pool.isEmpty() ? keys.getOrDefault("source", "") : inVolume.volume();
        var found =
                pool.isEmpty()
                        ? onHost(instance.project(), device, source)
                        : Optional.of(volume(instance.project(), pool, source))
                                .filter(PoolVolume::exists)
                                .map(locate)
                                .map(path -> new Source(path, path));
        if (found.isEmpty()) {
            if (!Flags.isOn(keys.getOrDefault("required", "true"))) {
                return Optional.empty();
            }
            throw new ApiException(
                    400,
                    pool.isEmpty()
                            ? "Missing source path \"%s\" for disk \"%s\"".formatted(source, device)
                            : "Storage volume \"%s\" for disk \"%s\" is not on this member"
                                    .formatted(source, device));
        }
        return Optional.of(
                new ContainerSpec.Mount(
                        found.get().within(),
                        found.get().path(),
                        pool.isEmpty() ? "" : inVolume.path(),
                        keys.getOrDefault("path", ""),
                        isOn(keys, "readonly"),
                        !instance.flag("security.privileged")
                                && (!pool.isEmpty() || isOn(keys, "shift"))));
    }

    /// Returns the names of the non-root disks, sorted by path so that nested mounts come later.
    public static List<String> names(Map<String, Map<String, String>> devices) {
        return devices.entrySet().stream()
                .filter(device -> "disk".equals(device.getValue().get("type")))
                .filter(device -> !InstanceVolumes.isRoot(device.getValue()))
                .sorted(
                        Comparator.comparing((Map.Entry<String, Map<String, String>> device) ->
                                device.getValue().getOrDefault("path", "")))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Path absolute(String device, String source) {
        if (!source.startsWith("/")) {
            throw new ApiException(
                    400, "The source of disk \"%s\" must be an absolute path".formatted(device));
        }
        return Path.of(source).normalize();
    }

    private Path within(String project, String device, Path source) {
        return database.read(
                reader -> Restrictions.of(Projects.known(reader, project)).within(device, source));
    }

    private Optional<Source> onHost(String project, String device, String source) {
        var path = absolute(device, source);
        var within = within(project, device, path);
        return exists.test(within, path) ? Optional.of(new Source(within, path)) : Optional.empty();
    }

    /// The resolved host path of a disk device's source.
    ///
    /// @param within the directory that symbolic links in `path` must not leave
    private record Source(Path within, Path path) {}

    private PoolVolume volume(String project, String pool, String volume) {
        if (volume.isEmpty() || volume.startsWith(".")) {
            throw new ApiException(400, "Invalid volume name \"%s\"".formatted(volume));
        }
        var owner =
                database.read(
                        reader -> Projects.owner(reader, project, Feature.STORAGE_VOLUMES).name());
        return volumes.custom(pool, owner, volume);
    }

    private static boolean isOn(Map<String, String> keys, String key) {
        return Flags.isOn(keys.getOrDefault(key, ""));
    }
}
