package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Reader;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.projects.Feature;
import dev.pileus.domain.projects.Projects;
import java.util.List;
import java.util.Optional;

/// Looks up custom volumes within the caller's queries and transactions.
public final class Volumes {
    private Volumes() {}

    /// Returns all custom volumes, sorted by pool, project, name and member id.
    public static List<StoredVolume> all(Reader reader) {
        return VolumesRepository.all(reader);
    }

    /// Returns the volumes of shared pools that an instance has as disks.
    public static List<StoredVolume> sharedOf(Reader reader, StoredInstance instance) {
        return all(reader).stream()
                .filter(volume -> volume.shared() && VolumeUses.has(reader, instance, volume))
                .toList();
    }

    /// Returns the instances of the member with this ID that have the volume as a disk.
    public static List<StoredInstance> usersOn(Reader reader, long member, StoredVolume volume) {
        return Instances.on(reader, member).stream()
                .filter(instance -> VolumeUses.has(reader, instance, volume))
                .toList();
    }

    /// Returns the batch that records a volume and snapshots whose files exist.
    ///
    /// @throws ApiException 400 if one of their names is invalid
    public static Batch recovered(StoredVolume volume) {
        VolumeRules.checkName(volume.name());
        volume.snapshots().forEach(snapshot -> VolumeRules.checkName(snapshot.name()));
        return VolumesRepository.insertWhole(volume);
    }

    /// Checks that a member still holds a volume.
    ///
    /// @throws ApiException 409 if it has been handed to another one
    static StoredVolume heldBy(long member, StoredVolume volume) {
        if (volume.member() != member) {
            throw new ApiException(
                    409,
                    "Member \"%s\" has just taken over the storage volume: try again"
                            .formatted(volume.location()));
        }
        return volume;
    }

    /// Returns the project that owns the volumes visible in a project: itself, or the default one.
    static String owner(Reader reader, String project) {
        return Projects.owner(reader, project, Feature.STORAGE_VOLUMES).name();
    }

    /// Returns the volumes with this name on all members.
    ///
    /// @param owner the project that owns them
    static List<StoredVolume> named(Reader reader, String pool, String owner, String name) {
        return VolumesRepository.all(reader).stream()
                .filter(volume -> volume.pool().equals(pool))
                .filter(volume -> volume.project().equals(owner))
                .filter(volume -> volume.name().equals(name))
                .toList();
    }

    /// Finds the volume with this name that a member can use.
    public static Optional<StoredVolume> on(
            Reader reader, long member, String pool, String owner, String name) {
        return named(reader, pool, owner, name).stream()
                .filter(volume -> volume.isOn(member))
                .findFirst();
    }

    /// Returns the volume with this name on the target member, or without a target the only one.
    ///
    /// @param target a member's name; empty if none was given
    /// @throws ApiException 404 if there is none, 400 if several match or it is still being created
    static StoredVolume known(
            Reader reader, String pool, String owner, String name, String target) {
        requirePool(reader, pool);
        var found =
                named(reader, pool, owner, name).stream()
                        .filter(volume ->
                                target.isEmpty()
                                        || volume.shared()
                                        || volume.location().equals(target))
                        .toList();
        if (found.size() > 1) {
            throw new ApiException(
                    400,
                    "More than one cluster member has a volume named \"%s\". Please target a specific member"
                            .formatted(name));
        }
        var volume = found.stream().findFirst().orElseThrow(Volumes::unknown);
        if (!volume.whole()) {
            throw new ApiException(400, "The storage volume is still being made");
        }
        return volume;
    }

    static void requirePool(Reader reader, String pool) {
        if (reader.select("SELECT id FROM storage_pools WHERE name = ?", pool).isEmpty()) {
            throw new ApiException(404, "Storage pool not found");
        }
    }

    static ApiException unknown() {
        return new ApiException(404, "Storage volume not found");
    }
}
