package dev.pileus.runtime.storage.lvm;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.StorageTool;
import java.nio.file.Path;
import java.util.Locale;

/// The file systems on thin volumes. btrfs is not among them: the kernel confuses its clones, which
/// share one UUID.
enum BlockFileSystem {
    /// Initializing the inode tables would take space in every clone.
    EXT4("noinit_itable", 16),
    /// Clones share one UUID.
    XFS("nouuid", 300);

    static final StorageTool MKFS_EXT4 = new StorageTool("mkfs.ext4", "e2fsprogs");

    private static final StorageTool E2FSCK = new StorageTool("e2fsck", "e2fsprogs");
    private static final StorageTool RESIZE2FS = new StorageTool("resize2fs", "e2fsprogs");
    private static final StorageTool MKFS_XFS = new StorageTool("mkfs.xfs", "xfsprogs");
    private static final StorageTool XFS_GROWFS = new StorageTool("xfs_growfs", "xfsprogs");
    private static final StorageTool BLKID = new StorageTool("blkid", "util-linux");
    private static final StorageTool MOUNT = new StorageTool("mount", "mount");

    /// The exit code of e2fsck when it has corrected all errors.
    private static final int CORRECTED = 1;

    private final String mountOption;
    private final long smallestMebibytes;

    BlockFileSystem(String mountOption, long smallestMebibytes) {
        this.mountOption = mountOption;
        this.smallestMebibytes = smallestMebibytes;
    }

    /// Returns the file system of that name; 400 if there is none.
    static BlockFileSystem named(String name) {
        return switch (name) {
            case "ext4" -> EXT4;
            case "xfs" -> XFS;
            default ->
                    throw new ApiException(
                            400,
                            "LVM volumes can have ext4 or xfs, but not \"%s\"".formatted(name));
        };
    }

    /// Returns the file system on a device.
    static BlockFileSystem on(Path device) {
        var type =
                BLKID.attempt("--probe", "--output=value", "--match-tag=TYPE", device.toString())
                        .output()
                        .strip();
        if (type.isEmpty()) {
            throw new ApiException(500, "%s holds no file system".formatted(device));
        }
        return named(type);
    }

    /// Throws 400 if the file system cannot be that small.
    void checkSize(long bytes) {
        if (bytes < smallestMebibytes << 20) {
            throw new ApiException(
                    400,
                    "A volume with %s needs a size of at least %dMiB"
                            .formatted(type(), smallestMebibytes));
        }
    }

    void format(Path device) {
        switch (this) {
            // no blocks are reserved for the host's root, and a small volume gets the layout of a
            // large one
            case EXT4 ->
                    MKFS_EXT4.run(
                            "-q",
                            "-m",
                            "0",
                            "-T",
                            "default",
                            "-E",
                            "nodiscard,lazy_itable_init=1",
                            device.toString());
            case XFS -> MKFS_XFS.run("-q", "-K", device.toString());
        }
    }

    void mount(Path device, Path point, String options) {
        MOUNT.run(
                "--types",
                type(),
                "--options",
                mountOption + "," + options,
                "--source",
                device.toString(),
                "--target",
                point.toString());
    }

    /// Lets a mounted file system fill its device.
    void grow(Path device, Path point) {
        switch (this) {
            case EXT4 -> RESIZE2FS.run(device.toString());
            case XFS -> XFS_GROWFS.run("-d", point.toString());
        }
    }

    /// Shrinks an unmounted ext4. A failure may damage it.
    ///
    /// @throws ApiException 400 if the files do not fit
    static void shrinkExt4(Path device, long bytes) {
        var check = E2FSCK.attempt("-f", "-p", device.toString());
        if (check.code() > CORRECTED) {
            throw new ApiException(
                    500, "e2fsck failed: " + (check.output() + check.errors()).strip());
        }
        var ended = RESIZE2FS.attempt(device.toString(), Lvm.size(bytes));
        if (ended.errors().contains("smaller than minimum")
                || ended.errors().contains("No space left")) {
            throw tooSmall();
        }
        if (!ended.well()) {
            throw new ApiException(500, "resize2fs failed: " + ended.errors().strip());
        }
    }

    static ApiException tooSmall() {
        return new ApiException(400, "The volume holds more data than the new size allows");
    }

    private String type() {
        return name().toLowerCase(Locale.ROOT);
    }
}
