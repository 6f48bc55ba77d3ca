package dev.pileus.runtime.storage.dir;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.runtime.FileModes;
import dev.pileus.runtime.storage.DirFolders;
import dev.pileus.runtime.storage.FileSystemUsage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/// The directory of a pool whose volumes are its subdirectories, as [DirVolumes] lays them out.
///
/// @param stateDir the member's state directory, absolute and normalized
/// @param pool the pool's name
public record PoolFolder(Path stateDir, String pool, Path path) {
    /// The directory mode that lets container users traverse a directory to their own files without
    /// listing it.
    private static final String PASSABLE = "rwx--x--x";

    private static final String PRIVATE = "rwx------";

    /// Marker file that names the member and pool that own a directory.
    private static final String OWNER = ".pileus-pool";

    private static final String POOLS = "storage-pools";

    private static final List<String> PARTS =
            List.of("containers", "containers-snapshots", "custom", "custom-snapshots", "images");

    /// Returns a pool's default directory, `storage-pools/POOL` in the state directory.
    public static PoolFolder inStateDir(Path stateDir, String pool) {
        return new PoolFolder(stateDir, pool, stateDir.resolve(POOLS).resolve(pool));
    }

    public boolean isInStateDir() {
        return equals(inStateDir(stateDir, pool));
    }

    public void requireOutsideStateDir() {
        if (path.startsWith(stateDir) || stateDir.startsWith(path)) {
            throw new ApiException(
                    400, "Source path '" + path + "' overlaps with the state directory");
        }
    }

    /// Creates the parent of the pools in the state directory.
    public void createParent() {
        try {
            FileModes.createDirectory(stateDir.resolve(POOLS), PASSABLE);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /// Creates the pool's subdirectories and ownership marker. The pool's directory must exist,
    /// unless it is in the state directory.
    ///
    /// @throws ApiException 400 if it holds more than an earlier attempt has left
    public void create() {
        try {
            if (isInStateDir()) {
                createParent();
                FileModes.createDirectory(path, PASSABLE);
            }
            requireEmpty();
            for (var part : PARTS) {
                FileModes.createDirectory(path.resolve(part), PRIVATE);
            }
            Files.writeString(path.resolve(OWNER), owner());
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private void requireEmpty() throws IOException {
        try (var entries = Files.list(path)) {
            for (var entry : entries.toList()) {
                if (entry.endsWith(OWNER)) {
                    if (belongsToAnother()) {
                        // Refuses to share the directory, since each pool would claim the other's
                        // volumes.
                        throw new ApiException(
                                400, "Source path '" + path + "' is used by another storage pool");
                    }
                } else if (!PARTS.contains(entry.getFileName().toString()) || !isEmpty(entry)) {
                    throw new ApiException(400, "Source path '" + path + "' isn't empty");
                }
            }
        }
    }

    /// Returns whether [#create] has been called on the directory, for this pool or another.
    public boolean isMarked() {
        return Files.exists(path.resolve(OWNER));
    }

    /// Returns whether the directory has all subdirectories of a pool.
    boolean hasLayout() {
        return PARTS.stream().map(path::resolve).allMatch(Files::isDirectory);
    }

    /// Returns the 500 error for a directory in which a created pool is not found.
    public ApiException notMounted() {
        return new ApiException(
                500,
                "Source path '%s' does not hold the pool; is its file system mounted?"
                        .formatted(path));
    }

    public boolean belongsToAnother() {
        try {
            return isMarked() && !Files.readString(path.resolve(OWNER)).equals(owner());
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /// Checks that the directory holds a pool of this name, which no other daemon on this host
    /// uses.
    public void requireRecoverable() {
        if (!path.isAbsolute() || !hasLayout()) {
            throw notMounted();
        }
        if (!belongsToAnother()) {
            return;
        }
        try {
            var owner = Files.readString(path.resolve(OWNER)).strip();
            if (!owner.endsWith(" " + pool)
                    || Files.exists(
                            Path.of(owner.substring(0, owner.lastIndexOf(' ')), "database"))) {
                throw new ApiException(
                        400,
                        "Source path '%s' is used by another storage pool (%s)"
                                .formatted(path, owner));
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private String owner() {
        return stateDir + " " + pool + "\n";
    }

    /// Completes unfinished deletions, and throws 400 if a volume or snapshot is left.
    public void requireNoVolumes() {
        try {
            for (var part : PARTS) {
                var folder = path.resolve(part);
                DirFolders.finishDeletionsIn(folder);
                if (Files.exists(folder) && !isEmpty(folder)) {
                    throw new ApiException(
                            400, "Storage pool directory '" + path + "' isn't empty");
                }
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /// Throws 400 if the directory holds anything but an empty pool. Precedes the erasing of a file
    /// system that the pool has to itself.
    public void requireNoData() {
        requireNoVolumes();
        try (var entries = Files.list(path)) {
            for (var entry : entries.toList()) {
                if (!entry.endsWith(OWNER) && !PARTS.contains(entry.getFileName().toString())) {
                    throw new ApiException(
                            400,
                            "Deleting the storage pool would erase '%s': move or remove it first"
                                    .formatted(entry));
                }
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /// Removes the pool's subdirectories and ownership marker, and the pool's directory if it is in
    /// the state directory; 400 if volumes or snapshots are left.
    public void delete() {
        requireNoVolumes();
        try {
            for (var part : PARTS) {
                Files.deleteIfExists(path.resolve(part));
            }
            Files.deleteIfExists(path.resolve(OWNER));
            if (isInStateDir()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /// Returns the space and inodes of the directory's file system.
    public PoolUsage usage() {
        try {
            return FileSystemUsage.of(path);
        } catch (NoSuchFileException e) {
            throw new ApiException(500, "Storage pool directory '" + path + "' is missing");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isEmpty(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (var entries = Files.list(folder)) {
            return entries.findAny().isEmpty();
        }
    }

    private ApiException unusable(IOException why) {
        return new ApiException(
                500, "Cannot use '%s' for a storage pool: %s".formatted(path, why.getMessage()));
    }
}
