package dev.pileus.runtime.storage;

import dev.pileus.api.ApiException;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.ProgramResult;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.instances.creation.RootVolumeFiller.RootFolders;
import dev.pileus.runtime.FileModes;
import dev.pileus.runtime.HostPipe;
import dev.pileus.runtime.HostProgram;
import dev.pileus.runtime.posix.LinkFreeDirectory;
import dev.pileus.runtime.transfer.TreeDifferences;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates, copies, moves and deletes volume directories. Symbolic links are never followed, since
/// their targets are paths in the instance, not on the host.
public final class DirFolders implements RootFolders {
    private static final Logger LOG = LoggerFactory.getLogger(DirFolders.class);
    private static final Duration TIMEOUT = Duration.ofHours(12);

    private static final String DELETED = ".deleted-";

    /// Matches the messages of `cp` for an entry that has vanished or was replaced.
    private static final Pattern CHANGED =
            Pattern.compile(
                    "(No such file or directory|No such device or address|No data available|(Not|Is) a directory|Invalid argument|levels of symbolic links|replaced while being copied)$");

    /// Name prefix of the directories that this daemon has renamed for deletion.
    private static final String OWN = DELETED + UUID.randomUUID() + "-";

    /// The directories whose deletion is in progress.
    private static final Set<Path> UNDER_WAY = ConcurrentHashMap.newKeySet();

    /// The directories whose failed deletion has already been logged.
    private static final Set<Path> LEFT = ConcurrentHashMap.newKeySet();

    private static final AtomicLong COUNT = new AtomicLong();

    /// The directory mode that lets container users traverse a directory to their own files without
    /// listing it.
    private static final String PASSABLE = "rwx--x--x";

    /// Creates an empty directory that container users can traverse, replacing an existing one.
    public void make(Path folder) {
        delete(folder);
        try {
            FileModes.createDirectory(folder, PASSABLE);
            if (folder.endsWith("rootfs")) {
                FileModes.set(folder, "rwxr-xr-x");
            }
        } catch (IOException e) {
            throw refusal("make", folder, e);
        }
    }

    /// Copies a directory recursively, preserving owners, modes, links, attributes and devices. Its
    /// entries may change meanwhile.
    ///
    /// @param to must not exist; a partial copy is removed on failure
    public void copy(Path from, Path to) throws InterruptedException {
        if (!exists(from)) {
            LOG.error("The folder {} is missing", from);
            throw new ApiException(500, "The files are missing");
        }
        try (var source = LinkFreeDirectory.at(from)) {
            makeParent(to);
            if (!copyUnlessChanged(source.path(), to)) {
                make(to);
                TreeDifferences.copy(from, to);
            }
            if (!exists(from) || !Files.isSameFile(from, source.path())) {
                throw new ApiException(
                        409, "The source was renamed, replaced or deleted while it was copied");
            }
            // Syncs the copy to disk, because the caller may delete the source next.
            settle(to);
        } catch (IOException e) {
            throw refusal("make", to, e);
        } catch (RuntimeException | InterruptedException e) {
            delete(to);
            throw e;
        }
    }

    /// Runs `cp`, which is faster than [TreeDifferences] and shares data where the file system can.
    ///
    /// @return false if it has stumbled over a changing entry. Its copy is then useless, since it
    ///   also omits files that were only replaced.
    private static boolean copyUnlessChanged(Path from, Path to) throws InterruptedException {
        var command =
                List.of(
                        "cp",
                        "--archive",
                        "--reflink=auto",
                        "--no-target-directory",
                        "--",
                        from + "/.",
                        to.toString());
        try (var cp = HostPipe.from(command)) {
            cp.requireSuccess(500);
            return true;
        } catch (ApiException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            var first = e.text().lines().findFirst().orElse("");
            if (CHANGED.matcher(first).find()) {
                return false;
            }
            throw refusal("copy", to, first);
        }
    }

    /// Syncs the file system of a directory, so that its content survives a power loss.
    public static void settle(Path folder) {
        HostPipe.run(List.of("sync", "--file-system", folder.toString()));
    }

    /// Creates a missing parent directory. An existing one keeps its mode: a pool's subdirectories
    /// are private, so that host users cannot run the programs of instances.
    public static void makeParent(Path folder) throws IOException {
        var parent = folder.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            FileModes.createDirectory(parent, PASSABLE);
        }
    }

    /// Renames a directory within its file system and syncs the new name to disk, since the
    /// original of a copied volume may be deleted next.
    public void move(Path from, Path to) {
        try {
            var parent = to.toAbsolutePath().getParent();
            if (parent != null) {
                Files.createDirectories(parent);
            }
            rename(from, to);
            syncEntries(to.toAbsolutePath().resolveSibling("."));
        } catch (IOException e) {
            throw refusal("move", from, e);
        }
    }

    /// Syncs a directory's entries to disk after a rename. A failure is only logged, since the
    /// rename has happened and callers must not treat it as failed.
    private static void syncEntries(Path directory) {
        try {
            DurableFiles.sync(directory);
        } catch (IOException e) {
            LOG.warn("Cannot sync {}", directory, e);
        }
    }

    /// Renames a directory. On failure, clears its immutable and append-only flags, which prevent a
    /// rename, and retries.
    private static void rename(Path from, Path to) throws IOException {
        try {
            Files.move(from, to);
        } catch (FileSystemException e) {
            try {
                HostPipe.run(List.of("chattr", "-ai", "--", from.toString()));
            } catch (ApiException other) {
                e.addSuppressed(other);
                throw e;
            }
            Files.move(from, to);
        }
    }

    /// Renames a directory if it exists. Replaces the target such that either the source or the
    /// target exists at every moment.
    public void moveIfThere(Path from, Path to) {
        if (!exists(from)) {
            return;
        }
        if (!exists(to)) {
            move(from, to);
            return;
        }
        var old = setAside(to);
        if (old.equals(to)) {
            remove(old);
        }
        try {
            move(from, to);
        } catch (ApiException e) {
            if (exists(old)) {
                move(old, to);
                UNDER_WAY.remove(old);
            }
            throw e;
        }
        remove(old);
    }

    /// Returns the entries of a directory, or an empty list if it does not exist.
    public List<Path> list(Path folder) {
        try (var parts = Files.newDirectoryStream(folder)) {
            var found = new ArrayList<Path>();
            parts.forEach(found::add);
            return found;
        } catch (IOException none) {
            return List.of();
        }
    }

    /// Deletes directories recursively, ignoring missing ones. Their paths are released at once, so
    /// a directory created there meanwhile is not affected. Failed deletions are retried later.
    public void delete(Path... gone) {
        var aside = Stream.of(gone).filter(this::exists).map(DirFolders::setAside).toList();
        aside.forEach(DirFolders::remove);
        aside.stream().map(Path::getParent).distinct().forEach(DirFolders::finishDeletionsIn);
    }

    private static Path setAside(Path folder) {
        var aside = folder.resolveSibling(OWN + COUNT.incrementAndGet());
        // Marks the directory as being deleted, so that concurrent cleanups skip it.
        UNDER_WAY.add(aside);
        try {
            rename(folder, aside);
            return aside;
        } catch (IOException e) {
            LOG.debug("{} is deleted where it is", folder, e);
            UNDER_WAY.remove(aside);
            return folder;
        }
    }

    /// Deletes a directory tree. If it was renamed for deletion, a failure is only logged: the
    /// remains block no name, and later deletions retry them.
    private static void remove(Path folder) {
        try {
            var ended = removal(folder);
            if (!ended.succeeded()) {
                makeDeletable(folder);
                ended = removal(folder);
            }
            if (!isSetAside(folder)) {
                requireDone("delete", folder, ended);
            } else if (!ended.succeeded() && LEFT.add(folder)) {
                LOG.warn(
                        "Cannot delete {}: {}",
                        folder,
                        ended.errors().lines().findFirst().orElse(""));
            }
        } catch (InterruptedException e) {
            throw Interrupts.failure("The deletion was interrupted");
        } finally {
            UNDER_WAY.remove(folder);
        }
    }

    /// Deletes all that a directory holds, and keeps the directory, which may be a mount point.
    public void empty(Path folder) {
        list(folder).forEach(DirFolders::remove);
        if (!list(folder).isEmpty()) {
            throw refusal("delete", folder, "the directory is not empty");
        }
    }

    /// Runs `rm`, which walks by descriptor, so swapping a directory for a symbolic link is
    /// harmless.
    private static ProgramResult removal(Path folder) throws InterruptedException {
        return HostProgram.of("rm", "--recursive", "--force", "--", folder.toString()).run(TIMEOUT);
    }

    /// Clears the immutable and append-only flags in a directory tree, which privileged containers
    /// can set and which block even root. Uses `find`, which walks by descriptor, so any depth
    /// works and swapping a directory for a symbolic link is harmless.
    private static void makeDeletable(Path folder) throws InterruptedException {
        var find = List.of("find", folder.toString(), "-xdev", "(", "-type", "f", "-o", "-type");
        var change = List.of("d", ")", "-execdir", "chattr", "-f", "-ai", "--", "{}", "+");
        HostProgram.of(Stream.concat(find.stream(), change.stream()).toList()).run(TIMEOUT);
    }

    /// Returns whether a directory was renamed for deletion: its name begins with `.deleted-` and
    /// has no underscore. No volume has such a name, since a project prefix adds an underscore, and
    /// names without one never begin with a dot.
    public static boolean isSetAside(Path folder) {
        var name = String.valueOf(folder.getFileName());
        return name.startsWith(DELETED) && !name.contains("_");
    }

    /// Completes the deletions in a pool that a previous daemon left unfinished.
    public void finishDeletions(Path pool) {
        try (var parts = Files.newDirectoryStream(pool, Files::isDirectory)) {
            parts.forEach(DirFolders::finishDeletionsIn);
        } catch (IOException e) {
            LOG.debug("Nothing is left in {}", pool, e);
        }
    }

    /// Deletes the `.deleted-*` subdirectories that failed or interrupted deletions have left in a
    /// directory.
    public static void finishDeletionsIn(@Nullable Path parent) {
        if (parent == null) {
            return;
        }
        try (var left =
                Files.newDirectoryStream(
                        parent, path -> isSetAside(path) && !UNDER_WAY.contains(path))) {
            left.forEach(DirFolders::remove);
        } catch (IOException e) {
            LOG.debug("Nothing is left in {}", parent, e);
        }
    }

    @Override
    public void create(Path rootfs) {
        make(rootfs);
    }

    @Override
    public boolean exists(Path folder) {
        return Files.exists(folder, LinkOption.NOFOLLOW_LINKS);
    }

    private static void requireDone(String what, Path folder, ProgramResult ended) {
        if (!ended.succeeded()) {
            throw refusal(what, folder, ended.errors().strip());
        }
    }

    private static ApiException refusal(String what, Path folder, IOException why) {
        var reason = why instanceof FileSystemException file ? file.getReason() : why.getMessage();
        return refusal(what, folder, reason == null ? why.getClass().getSimpleName() : reason);
    }

    /// Logs a failure with its path, and returns a 500 error that gives clients only the reason.
    private static ApiException refusal(String what, Path folder, String words) {
        LOG.error("Cannot {} {}: {}", what, folder, words);
        var reason = words.substring(words.lastIndexOf(": ") + 1).strip();
        return new ApiException(500, "Cannot %s the files: %s".formatted(what, reason));
    }
}
