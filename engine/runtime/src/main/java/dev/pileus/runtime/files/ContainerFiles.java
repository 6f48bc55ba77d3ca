package dev.pileus.runtime.files;

import dev.pileus.domain.instances.files.FileEntry;
import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.domain.instances.files.FileTree;
import dev.pileus.domain.instances.files.FileTree.FileOpenMode;
import dev.pileus.domain.instances.files.FilesService.FileTrees;
import dev.pileus.runtime.files.RootedTree.FileErrors;
import dev.pileus.runtime.posix.RootDirectory;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// Opens the file systems of containers on this host, whether running or stopped.
public final class ContainerFiles implements FileTrees {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /// The executor of each instance, keyed by root file system and kept only while in use.
    private final Map<Path, WeakReference<GuestCalls>> calls = new HashMap<>();

    @Override
    public FileTree open(Path rootfs, Supplier<OptionalLong> pid) {
        var own = calls(rootfs);
        return FileErrors.translatingErrors(() -> {
            var first = pid.get();
            return first.isPresent()
                    ? openRunning(first.getAsLong(), rootfs, pid, own)
                    : openOnDisk(rootfs, own);
        });
    }

    private synchronized GuestCalls calls(Path rootfs) {
        calls.values().removeIf(known -> known.refersTo(null));
        var known = calls.get(rootfs);
        var present = known == null ? null : known.get();
        if (present != null) {
            return present;
        }
        var fresh = new GuestCalls(TIMEOUT);
        calls.put(rootfs, new WeakReference<>(fresh));
        return fresh;
    }

    /// Opens a running container's tree through `/proc/PID/root`, which includes its mounts. Checks
    /// the PID again afterwards, because PIDs are reused; on a mismatch, opens the directory on
    /// disk.
    private static FileTree openRunning(
            long process, Path rootfs, Supplier<OptionalLong> pid, GuestCalls calls)
            throws IOException {
        var place = Path.of("/proc", Long.toString(process));
        try {
            var owners = FileOwners.of(place);
            var root = RootDirectory.at(place.resolve("root"), owners);
            if (pid.get().equals(OptionalLong.of(process))) {
                return new RootedTree(root, owners, calls);
            }
            root.close();
        } catch (IOException e) {
            // Falls back to the directory on disk: the container's process has just exited.
        }
        return openOnDisk(rootfs, calls);
    }

    private static FileTree openOnDisk(Path rootfs, GuestCalls calls) throws IOException {
        return new RootedTree(RootDirectory.at(rootfs), FileOwners.NATURAL, calls);
    }

    /// Creates mount points in running containers.
    public static final class MountPoints {
        private static final FileOpenMode CREATE =
                new FileOpenMode(false, true, true, true, false, false, FileOpenMode.USUAL);

        private final ContainerFiles files = new ContainerFiles();

        /// Deletes the empty file that served as a mount point, and leaves anything else.
        public void removeFile(long process, String target) {
            var root = Path.of("/proc", Long.toString(process), "root");
            try (var tree = files.open(root, () -> OptionalLong.of(process))) {
                var entry = tree.entry(target, false);
                if (entry.kind() == FileEntry.FileKind.FILE && entry.size() == 0) {
                    tree.removeFile(target);
                }
            } catch (FileProblem e) {
                // Leaves the file: the container has moved it, or made it read-only.
            }
        }

        /// Creates a mount point and its parent directories, unless they exist.
        ///
        /// @param process the host PID of a process in the container
        /// @param directory whether to create a directory rather than a file
        public void make(long process, String target, boolean directory) {
            var root = Path.of("/proc", Long.toString(process), "root");
            try (var tree = files.open(root, () -> OptionalLong.of(process))) {
                if (directory) {
                    TreePaths.makeDirectory(tree, target);
                } else {
                    TreePaths.makeParents(tree, target);
                    if (!TreePaths.isThere(tree, target)) {
                        tree.open(target, CREATE).close();
                    }
                }
            }
        }
    }
}
