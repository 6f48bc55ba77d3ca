package dev.pileus.runtime.storage;

import dev.pileus.api.ApiException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The file systems of volumes on block devices. btrfs is not among them: the kernel confuses its
/// clones, which share one UUID.
public enum BlockFileSystem {
    EXT4,
    XFS;

    public static final StorageTool MKFS_EXT4 = new StorageTool("mkfs.ext4", "e2fsprogs");
    private static final StorageTool E2FSCK = new StorageTool("e2fsck", "e2fsprogs");
    private static final StorageTool RESIZE2FS = new StorageTool("resize2fs", "e2fsprogs");
    private static final StorageTool MKFS_XFS = new StorageTool("mkfs.xfs", "xfsprogs");
    private static final StorageTool XFS_GROWFS = new StorageTool("xfs_growfs", "xfsprogs");
    private static final StorageTool BLKID = new StorageTool("blkid", "util-linux");

    /// Returns the file system of this name; 400 if the driver has none.
    public static BlockFileSystem named(String name) {
        return Stream.of(values())
                .filter(type -> type.toString().equals(name))
                .findFirst()
                .orElseThrow(() ->
                        new ApiException(
                                400,
                                "The storage driver supports the file systems ext4 and xfs, not \"%s\""
                                        .formatted(name)));
    }

    /// Returns the file system that a device holds.
    public static BlockFileSystem of(Path device) {
        return named(
                BLKID.attempt(
                                "--probe",
                                "--match-tag",
                                "TYPE",
                                "--output",
                                "value",
                                device.toString())
                        .output()
                        .strip());
    }

    /// Creates the file system on a device that reads as zeros.
    public void format(Path device) {
        format(device, true);
    }

    /// Creates the file system.
    ///
    /// @param zeroed whether the device reads as zeros
    public void format(Path device, boolean zeroed) {
        if (this == XFS) {
            MKFS_XFS.run("-q", "-K", device.toString());
            return;
        }
        // Fixes the block size at 4 KiB: small file systems would get 1 KiB, and keep that when
        // they grow.
        var common =
                List.of(
                        "-q",
                        "-F",
                        "-m",
                        "0",
                        "-b",
                        "4096",
                        "-i",
                        "16384",
                        device.toString(),
                        "-E");
        if (!zeroed) {
            MKFS_EXT4.run(with(common, "nodiscard,lazy_itable_init=1"));
        } else if (!MKFS_EXT4
                .attempt(with(common, "nodiscard,assume_storage_prezeroed=1"))
                .succeeded()) {
            // Retries without assume_storage_prezeroed, which e2fsprogs before 1.47 lacks.
            MKFS_EXT4.run(with(common, "nodiscard,lazy_journal_init=1"));
        }
    }

    private static String[] with(List<String> words, String last) {
        return Stream.concat(words.stream(), Stream.of(last)).toArray(String[]::new);
    }

    /// Returns the chosen mount options, plus `nouuid` for XFS, since clones share their origin's
    /// UUID.
    public String mountOptions(String chosen) {
        return this == XFS ? chosen + ",nouuid" : chosen;
    }

    /// Grows a mounted file system to the size of its device.
    ///
    /// @return false if ext4 has to be unmounted for it, since the daemon lacks `CAP_SYS_RESOURCE`
    public boolean growMounted(Path device, Path point) {
        if (this == XFS) {
            XFS_GROWFS.run(point.toString());
            return true;
        }
        var ended = RESIZE2FS.attemptLong(device.toString());
        if (ended.errors().contains("Permission denied to resize")) {
            return false;
        }
        RESIZE2FS.output(ended);
        return true;
    }

    /// Resizes an ext4 that is not mounted; 400 if its files do not fit. A failure or an
    /// interruption can damage it, so the caller must keep a copy or a snapshot.
    public static void resizeExt4(Path device, long bytes) {
        var check = E2FSCK.attemptLong("-f", "-p", device.toString());
        // Accepts exit code 1, with which e2fsck reports a correction, such as of a missing
        // lost+found.
        if (check.code() > 1) {
            throw new ApiException(
                    500,
                    "The file system of the volume needs a repair: "
                            + (check.output() + check.errors()).strip());
        }
        var ended = RESIZE2FS.attemptLong(device.toString(), bytes / 1024 + "K");
        if (ended.errors().contains("smaller than minimum")
                || ended.errors().contains("No space left")) {
            throw new ApiException(
                    400,
                    "The volume cannot be shrunk: its file system does not fit into %d bytes"
                            .formatted(bytes));
        }
        RESIZE2FS.output(ended);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
