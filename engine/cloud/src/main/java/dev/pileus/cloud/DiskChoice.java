package dev.pileus.cloud;

import java.util.List;

/// A disk or a new loop file for a pool or an OSD.
///
/// @param path as in [HostReport.Disk]; empty for a loop file
/// @param identity of the disk when it was chosen; for a loop file, a name that is unique on its
///   server
/// @param size in bytes
/// @param wipe whether the administrator has agreed to erase the data on it
public record DiskChoice(String path, String identity, long size, boolean wipe) {
    public static DiskChoice of(HostReport.Disk disk, boolean wipe) {
        return new DiskChoice(disk.path(), disk.identity(), disk.size(), wipe);
    }

    /// Returns the choice of a new loop file in place of a disk.
    ///
    /// @param number tells the loop files of one server apart
    /// @param size in bytes
    public static DiskChoice loopFile(int number, long size) {
        return new DiskChoice("", "loop-" + number, size, false);
    }

    public boolean isLoopFile() {
        return path.isEmpty();
    }

    /// Returns whether this chooses the disk, under whatever path it has now.
    public boolean isOf(HostReport.Disk disk) {
        return identity.equals(disk.identity());
    }

    DiskChoice withCurrentPath(List<HostReport.Disk> disks) {
        return disks.stream()
                .filter(disk -> isOf(disk) && !disk.links().contains(path))
                .findFirst()
                .map(disk -> of(disk, wipe))
                .orElse(this);
    }
}
