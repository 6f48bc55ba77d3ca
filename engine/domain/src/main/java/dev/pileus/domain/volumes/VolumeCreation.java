package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.api.StorageVolume.NewVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.domain.instances.Restrictions;
import dev.pileus.domain.options.SnapshotSchedule;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.projects.Projects;
import dev.pileus.domain.storage.VolumeFiller;
import dev.pileus.domain.volumes.StoredVolume.StoredVolumeSnapshot;
import java.util.List;
import java.util.Map;

/// Creates custom volumes on this member, empty or from files from outside the cluster.
/// Thread-safe.
public final class VolumeCreation {
    private final IncompleteVolumes incomplete;
    private final CustomVolumes places;

    public VolumeCreation(IncompleteVolumes incomplete, CustomVolumes places) {
        this.incomplete = incomplete;
        this.places = places;
    }

    /// Creates an empty volume on this member.
    ///
    /// @throws ApiException 409 if the name is taken
    public StoredVolume create(String pool, String project, NewVolume wanted) {
        VolumeRules.check(wanted);
        SnapshotSchedule.checkChange(Map.of(), wanted.config());
        VolumeSizes.checkChange("size", Map.of(), wanted.config());

        var volume =
                incomplete.insert(
                        reader ->
                                IncompleteVolumes.requireRoom(
                                        reader, incomplete.draft(reader, pool, project, wanted)),
                        Map.of());
        incomplete.fill(volume, _ -> places.incoming(volume).create(places.settings(volume)));
        return volume;
    }

    /// Creates a volume with its snapshots on this member, from files from outside the cluster.
    ///
    /// @param snapshots the oldest first
    /// @throws ApiException 403 if the project forbids snapshots, 409 if the name is taken
    public void create(
            String pool,
            String project,
            NewVolume wanted,
            List<VolumeSnapshot> snapshots,
            VolumeFiller files) {
        VolumeRules.check(wanted);
        var rows = snapshots.stream().map(VolumeCreation::imported).toList();
        var volume =
                incomplete.insert(
                        reader -> {
                            if (!rows.isEmpty()) {
                                Restrictions.of(Projects.known(reader, project)).checkSnapshots();
                            }
                            return IncompleteVolumes.requireRoom(
                                    reader,
                                    incomplete.draft(reader, pool, project, wanted).with(rows));
                        },
                        wanted.config());
        incomplete.fill(
                volume, _ -> incomplete.importQuota(volume).fill(places.incoming(volume), files));
    }

    /// Validates a snapshot from outside the cluster, and returns its incomplete row.
    static StoredVolumeSnapshot imported(VolumeSnapshot snapshot) {
        VolumeRules.checkName(snapshot.name());
        VolumeRules.check(snapshot.name(), snapshot.config());
        return new StoredVolumeSnapshot(
                0,
                snapshot.name(),
                snapshot.description(),
                snapshot.config(),
                snapshot.createdAt(),
                snapshot.expiresAt(),
                false,
                0);
    }

    /// Returns the 400 error for a `POST` with an unsupported source type.
    public static ApiException unknownSource(String type) {
        return new ApiException(400, "Unknown source type \"%s\"".formatted(type));
    }
}
