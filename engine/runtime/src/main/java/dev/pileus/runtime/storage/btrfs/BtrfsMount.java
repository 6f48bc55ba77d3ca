package dev.pileus.runtime.storage.btrfs;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostFiles;
import dev.pileus.runtime.posix.BtrfsDirectory;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.PoolDevice;
import dev.pileus.runtime.storage.StorageTool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// The file system of a pool that has a loop file or block device to itself.
///
/// @param point where it is mounted
record BtrfsMount(Path point) {
    static final StorageTool MKFS = new StorageTool("mkfs.btrfs", "btrfs-progs");
    static final StorageTool BTRFS = new StorageTool("btrfs", "btrfs-progs");

    private static final StorageTool MOUNT = new StorageTool("mount", "mount");
    private static final StorageTool UMOUNT = new StorageTool("umount", "mount");
    private static final StorageTool LOSETUP = new StorageTool("losetup", "mount");
    private static final StorageTool BLKID = new StorageTool("blkid", "util-linux");

    /// The bytes by which a file system may be smaller than its loop file without being resized.
    private static final long SLACK = 1 << 20;

    /// Returns the UUID of the btrfs on a device or in a file; empty if there is none.
    static Optional<String> uuidOn(Path device) {
        var found =
                BLKID.attempt(
                        "--probe",
                        "--match-types",
                        "btrfs",
                        "--match-tag",
                        "UUID",
                        "--output",
                        "value",
                        "--",
                        device.toString());
        return Optional.of(found.output().strip())
                .filter(uuid -> found.succeeded() && !uuid.isEmpty());
    }

    /// Finds the device that has a file system, also on a host without udev.
    static Optional<Path> deviceOf(String uuid) {
        return BLKID.attempt(
                        "--cache-file",
                        "/dev/null",
                        "--output",
                        "device",
                        "--match-token",
                        "UUID=" + uuid)
                .output()
                .lines()
                .findFirst()
                .map(Path::of);
    }

    boolean isMounted() {
        return MountPoints.isMounted(point);
    }

    /// Mounts the file system, or remounts it with the options if it is mounted. A loop device is
    /// detached automatically on unmount.
    void mount(Path device, String options) {
        if (isMounted()) {
            MOUNT.run(
                    "--options-mode",
                    "ignore",
                    "--options",
                    "remount," + options,
                    "--",
                    point.toString());
            return;
        }
        MountPoints.create(point);
        var loop = !PoolDevice.isBlockDevice(device);
        MOUNT.run(
                "--types",
                "btrfs",
                "--options",
                loop ? "loop," + options : options,
                "--",
                device.toString(),
                point.toString());
        if (loop) {
            // Tries direct I/O on the loop device, which keeps pages from being cached twice.
            // Ignores a failure, since the host's file system may not allow it.
            var _ = LOSETUP.attempt("--direct-io=on", loopDevice());
        }
    }

    void unmount() {
        if (isMounted()) {
            UMOUNT.run("--", point.toString());
        }
    }

    /// Grows the mounted file system to the size of its loop file.
    void grow(Path file) {
        if (file.toFile().length() - point.toFile().getTotalSpace() > SLACK) {
            LOSETUP.run("--set-capacity", loopDevice());
            BTRFS.run("filesystem", "resize", "max", point.toString());
        }
    }

    /// Returns the UUID of the mounted file system.
    String uuid() {
        try (var root = BtrfsDirectory.at(point)) {
            return root.fileSystem().toString();
        } catch (IOException e) {
            throw new ApiException(
                    500, "No btrfs is mounted on %s: %s".formatted(point, e.getMessage()));
        }
    }

    private String loopDevice() {
        return HostFiles.ofThisHost().names("sys/fs/btrfs/" + uuid() + "/devices").stream()
                .filter(name -> name.startsWith("loop"))
                .findFirst()
                .map(name -> "/dev/" + name)
                .orElseThrow(() -> new ApiException(500, point + " is not on a loop device"));
    }
}
