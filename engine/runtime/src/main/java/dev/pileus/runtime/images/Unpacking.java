package dev.pileus.runtime.images;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.HostPipe;
import dev.pileus.runtime.apparmor.ArchiveSandbox;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Unpacks the files of images and backups.
///
/// Uses GNU tar, run as root. Unlike Java's archive libraries, it preserves everything in a root
/// file system (numeric owners, setuid modes, device nodes, hard links, sparse files, extended
/// attributes such as `security.capability`) and never writes through a symbolic link that it has
/// extracted.
public final class Unpacking {
    private static final String ROOTFS = "rootfs";

    /// Matches the complaints about device nodes, which a daemon in a user namespace may not
    /// create. A container does not need them: liblxc mounts its own `/dev`.
    private static final Pattern HARMLESS =
            Pattern.compile(
                    "tar: .*: Cannot mknod: Operation not permitted"
                            + "|tar: Removing leading .* from (member names|hard link targets)"
                            + "|tar: Exiting with failure status due to previous errors"
                            + "|create_inode: failed to create (character|block) device .*, because"
                            + " Operation not permitted");

    /// The exit code of `tar` and `unsquashfs` when they have skipped entries and unpacked the
    /// rest.
    private static final int INCOMPLETE = 2;

    private Unpacking() {}

    /// Unpacks a unified image: one tarball with the metadata and the root file system.
    static void unified(Path file, Path folder) {
        untar(file, Compression.of(file), folder);
        requireRootfs(folder);
    }

    /// Unpacks a split image: the metadata in one file, the root file system in another.
    static void split(Path metadata, Path rootfs, Path folder) {
        untar(metadata, Compression.of(metadata), folder);
        var inside = folder.resolve(ROOTFS);
        if (Files.exists(inside, LinkOption.NOFOLLOW_LINKS)) {
            throw new ApiException(400, "The metadata has a root file system of its own");
        }
        var compression = Compression.of(rootfs);
        if (compression == Compression.SQUASHFS) {
            compression.requireProgram();
            run(
                    List.of(
                            "unsquashfs",
                            "-no-progress",
                            "-quiet",
                            "-force",
                            "-dest",
                            inside.toString(),
                            rootfs.toString()),
                    ArchiveSandbox.filling(folder, rootfs));
        } else {
            try {
                Files.createDirectory(inside);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            untar(rootfs, compression, inside);
        }
        requireRootfs(folder);
    }

    /// Unpacks an uncompressed tarball while it is written.
    ///
    /// @param transform a `sed` expression that renames the entries
    /// @throws ApiException 500 if tar fails
    public static void stream(Path folder, String transform, Tarball tarball)
            throws IOException, InterruptedException {
        var command = command("-", folder);
        command.add("--transform=" + transform);
        try (var tar =
                HostPipe.into(
                        command, HARMLESS.asMatchPredicate(), ArchiveSandbox.filling(folder))) {
            try (var input = tar.input()) {
                tarball.writeTo(input);
            } catch (IOException e) {
                // Throws tar's own error if it has failed, since that says more than the broken
                // pipe.
                tar.requireSuccess(500, INCOMPLETE);
                throw e;
            }
            tar.requireSuccess(500, INCOMPLETE);
        }
    }

    /// Writes the bytes of a tarball.
    @FunctionalInterface
    public interface Tarball {
        void writeTo(OutputStream output) throws IOException, InterruptedException;
    }

    private static void untar(Path file, Compression compression, Path folder) {
        compression.requireProgram();
        var command = command(file.toString(), folder);
        compression.tarOption().ifPresent(command::add);
        run(command, ArchiveSandbox.filling(folder, file));
    }

    private static List<String> command(String file, Path folder) {
        return new ArrayList<>(
                List.of(
                        "tar",
                        "--extract",
                        "--file=" + file,
                        "--directory=" + folder,
                        "--warning=none",
                        "--numeric-owner",
                        "--same-owner",
                        "--preserve-permissions",
                        "--xattrs",
                        "--xattrs-include=*",
                        "--delay-directory-restore"));
    }

    private static void run(List<String> command, HostPipe.Sandbox sandbox) {
        HostPipe.runTolerating(command, INCOMPLETE, HARMLESS.asMatchPredicate(), sandbox);
    }

    private static void requireRootfs(Path folder) {
        if (!Files.isDirectory(folder.resolve(ROOTFS), LinkOption.NOFOLLOW_LINKS)) {
            throw new ApiException(400, "The image has no root file system");
        }
    }
}
