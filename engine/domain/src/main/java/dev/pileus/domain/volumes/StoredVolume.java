package dev.pileus.domain.volumes;

import dev.pileus.api.StorageVolume;
import dev.pileus.api.VolumeSnapshot;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.LifecycleEvent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A custom volume as it is in the database.
///
/// @param member the id in `nodes` of the member that stores it; on a shared pool, of the one that
///   holds it now (see [VolumeCustody])
/// @param location that member's name
/// @param snapshots the oldest first
/// @param whole false while its files are being copied
/// @param revision grows with every change
/// @param shared whether its pool is shared, so that every member can use it
public record StoredVolume(
        long id,
        String pool,
        String project,
        String name,
        long member,
        String location,
        String description,
        Map<String, String> config,
        Instant createdAt,
        List<StoredVolumeSnapshot> snapshots,
        boolean whole,
        long revision,
        boolean shared) {
    public StoredVolume {
        config = Map.copyOf(config);
        snapshots = List.copyOf(snapshots);
    }

    LifecycleEvent event(String action, ThisMember here) {
        return LifecycleEvent.of(action, url(here.isClustered())).in(project);
    }

    /// Returns the complete snapshots, oldest first.
    public List<StoredVolumeSnapshot> wholeSnapshots() {
        return snapshots.stream().filter(StoredVolumeSnapshot::whole).toList();
    }

    /// Returns whether the member with this ID can use the volume.
    public boolean isOn(long other) {
        return shared || member == other;
    }

    /// Returns the volume's directory name within the pool: `PROJECT_NAME`.
    public String handle() {
        return handle(project, name);
    }

    static String handle(String project, String name) {
        return project + "_" + name;
    }

    /// Returns the volume's API URL. In a cluster this includes `target`, since other members may
    /// have volumes of the same name, unless the pool is shared.
    public String url(boolean clustered) {
        var url = Urls.in(project, "storage-pools", pool, "volumes", StorageVolume.CUSTOM, name);
        return clustered && !shared ? targeted(url, location) : url;
    }

    /// Returns the API URL of the snapshot with this name.
    String snapshotUrl(String snapshot, boolean clustered) {
        var url =
                Urls.in(
                        project,
                        "storage-pools",
                        pool,
                        "volumes",
                        StorageVolume.CUSTOM,
                        name,
                        "snapshots",
                        snapshot);
        return clustered && !shared ? targeted(url, location) : url;
    }

    static String targeted(String url, String member) {
        return url + (url.contains("?") ? "&" : "?") + "target=" + Urls.encode(member);
    }

    /// Returns a copy with another pool, project and name.
    StoredVolume at(String newPool, String newProject, String newName) {
        return new StoredVolume(
                id,
                newPool,
                newProject,
                newName,
                member,
                location,
                description,
                config,
                createdAt,
                snapshots,
                whole,
                revision,
                shared);
    }

    /// Returns a copy of the volume with the given config.
    StoredVolume configured(Map<String, String> keys) {
        return new StoredVolume(
                id,
                pool,
                project,
                name,
                member,
                location,
                description,
                keys,
                createdAt,
                snapshots,
                whole,
                revision,
                shared);
    }

    /// Returns a copy with other snapshots.
    StoredVolume with(List<StoredVolumeSnapshot> others) {
        return new StoredVolume(
                id,
                pool,
                project,
                name,
                member,
                location,
                description,
                config,
                createdAt,
                others,
                whole,
                revision,
                shared);
    }

    StorageVolume shown(List<String> usedBy) {
        return new StorageVolume(
                config,
                description,
                name,
                StorageVolume.CUSTOM,
                usedBy,
                shared ? "" : location,
                StorageVolume.FILESYSTEM,
                project,
                createdAt);
    }

    /// A snapshot of a custom volume as it is in the database.
    ///
    /// @param expiresAt null when it does not expire
    /// @param whole false while its files are being copied
    public record StoredVolumeSnapshot(
            long id,
            String name,
            String description,
            Map<String, String> config,
            Instant createdAt,
            @Nullable Instant expiresAt,
            boolean whole,
            long revision) {
        public StoredVolumeSnapshot {
            config = Map.copyOf(config);
        }

        /// Returns a copy marked as incomplete, for a snapshot whose files are still to be copied.
        StoredVolumeSnapshot unfinished() {
            return new StoredVolumeSnapshot(
                    id, name, description, config, createdAt, expiresAt, false, revision);
        }

        VolumeSnapshot listed(String volume) {
            return named(volume + "/" + name);
        }

        /// Returns the snapshot's API representation, named `SNAPSHOT` rather than
        /// `VOLUME/SNAPSHOT`.
        public VolumeSnapshot shown() {
            return named(name);
        }

        private VolumeSnapshot named(String title) {
            return new VolumeSnapshot(
                    title, description, config, StorageVolume.FILESYSTEM, createdAt, expiresAt);
        }
    }
}
