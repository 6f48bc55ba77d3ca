package dev.pileus.runtime.storage;

import dev.pileus.api.ApiException;
import dev.pileus.api.Flags;
import dev.pileus.base.BlockDeviceWriters;
import dev.pileus.domain.options.VolumeSizes;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The loop files and block devices that local pools are created on.
public final class PoolDevice {
    private static final Logger LOG = LoggerFactory.getLogger(PoolDevice.class);
    private static final StorageTool WIPEFS = new StorageTool("wipefs", "util-linux");
    private static final StorageTool LSBLK = new StorageTool("lsblk", "util-linux");
    private static final long GIB = 1L << 30;
    private static final int TYPE_MASK = 0xf000;
    private static final int BLOCK_DEVICE = 0x6000;

    private PoolDevice() {}

    /// Returns the path of a pool's loop file, which stock servers use too.
    public static Path loopFile(Path stateDir, String pool) {
        return stateDir.resolve("disks").resolve(pool + ".img");
    }

    /// Returns the size in bytes of a new loop file: the key `size`, else a fifth of the free
    /// space, but 5 to 30 GiB.
    public static long loopSize(Path stateDir, Map<String, String> config) {
        var size = config.getOrDefault("size", "");
        return size.isEmpty()
                ? Math.clamp(stateDir.toFile().getUsableSpace() / GIB / 5, 5, 30) * GIB
                : VolumeSizes.bytes(size);
    }

    /// Creates a sparse loop file that only root can read, or enlarges an existing one.
    ///
    /// @return whether the file has become larger
    public static boolean provide(Path file, long bytes) {
        try {
            MountPoints.create(Objects.requireNonNull(file.getParent()));
            if (!Files.exists(file)) {
                Files.createFile(
                        file,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rw-------")));
            }
            try (var content = new RandomAccessFile(file.toFile(), "rw")) {
                var grows = content.length() < bytes;
                if (grows) {
                    content.setLength(bytes);
                }
                return grows;
            }
        } catch (IOException e) {
            throw new ApiException(
                    500, "Cannot provide the loop file %s: %s".formatted(file, e.getMessage()));
        }
    }

    /// Returns whether the path, after symbolic links, is a block device.
    public static boolean isBlockDevice(Path path) {
        try {
            return ((int) Files.getAttribute(path, "unix:mode") & TYPE_MASK) == BLOCK_DEVICE;
        } catch (IOException missing) {
            return false;
        }
    }

    /// Makes sure that a device is unused, and holds no file system, partition table or other
    /// signature.
    ///
    /// @param config the pool's keys; with `source.wipe` the signatures are erased
    /// @throws ApiException 400 if the device holds data and may not be wiped, 500 if it is in use
    public static void requireEmpty(Path device, Map<String, String> config) {
        requireNoWriters(device);
        var found =
                withPartitions(device).stream()
                        .flatMap(part ->
                                WIPEFS.run("--noheadings", "--output", "TYPE", "--", part).lines())
                        .map(String::strip)
                        .distinct()
                        .toList();
        if (found.isEmpty()) {
            return;
        }
        if (!Flags.isOn(config.getOrDefault("source.wipe", ""))) {
            throw new ApiException(
                    400,
                    "Device %s holds data (%s); set source.wipe=true to erase it"
                            .formatted(device, String.join(", ", found)));
        }
        // without --force, wipefs refuses a device that is mounted or otherwise claimed
        WIPEFS.run("--all", "--", device.toString());
    }

    /// Refuses a device that a virtual machine or another program writes to. The tools that format
    /// it notice only a claim.
    private static void requireNoWriters(Path device) {
        var writers = BlockDeviceWriters.of(Path.of("/"), withPartitions(device));
        if (!writers.isEmpty()) {
            throw new ApiException(
                    500, "Device %s is in use by %s".formatted(device, String.join(", ", writers)));
        }
    }

    private static List<String> withPartitions(Path device) {
        return LSBLK.run(
                        "--noheadings",
                        "--raw",
                        "--paths",
                        "--output",
                        "NAME",
                        "--",
                        device.toString())
                .lines()
                .filter(name -> isBlockDevice(Path.of(name)))
                .toList();
    }

    /// Erases the signature that a deleted pool has left on its device, so that a new pool needs no
    /// `source.wipe`. A failure is only logged.
    public static void release(Path device) {
        var ended = WIPEFS.attempt("--all", "--", device.toString());
        if (!ended.succeeded()) {
            LOG.warn("Cannot erase the signature on {}: {}", device, ended.errors().strip());
        }
    }
}
