package dev.pileus.domain.instances;

import java.nio.file.Path;
import java.util.List;

/// The paths of an instance's files on a member, in the same layout as LXD and Incus.
///
/// @param pool the storage pool's directory
/// @param handle the instance's name on the host
public record InstanceVolume(Path pool, String handle) {
    static final String ROOTFS = "rootfs";

    /// Returns the instance's directory, which holds `rootfs` and the image's metadata and
    /// templates.
    public Path folder() {
        return pool.resolve("containers").resolve(handle);
    }

    /// Returns the directory that is the instance's `/`.
    public Path rootfs() {
        return folder().resolve(ROOTFS);
    }

    public Path snapshots() {
        return pool.resolve("containers-snapshots").resolve(handle);
    }

    public Path snapshot(String name) {
        return snapshots().resolve(name);
    }

    /// Returns the temporary path of the instance's directory during a snapshot restore. Temporary
    /// paths use the row ID, so that they are still found after a rename.
    Path aside(long instance) {
        return folder().resolveSibling(".aside." + instance);
    }

    /// Returns the staging directory for the files of a new instance or of a snapshot being
    /// restored.
    Path incoming(long instance) {
        return folder().resolveSibling(".incoming." + instance);
    }

    /// Returns the staging directory of a snapshot being taken. It serves no other purpose, so its
    /// presence shows that the instance may be frozen for the copy.
    Path unfinishedSnapshot(long instance) {
        return folder().resolveSibling(".snapshot." + instance);
    }

    /// Returns the directories that move with the instance, for [FolderMoves].
    public List<Path> folders() {
        return List.of(folder(), snapshots());
    }

    /// Returns the directories that move with one snapshot.
    List<Path> folders(String snapshot) {
        return List.of(snapshot(snapshot));
    }

    InstanceVolume called(String newHandle) {
        return new InstanceVolume(pool, newHandle);
    }
}
