package dev.pileus.runtime.storage;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.domain.storage.StoragePoolsService.PoolDriver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The `dir` storage driver: a pool is a plain directory, in the member's state directory or at the
/// path in its `source` key.
public final class DirDriver implements PoolDriver {
    private static final String SOURCE = "source";

    /// Lets container users traverse a directory to their own files without listing it.
    private static final String PASSABLE = "rwx--x--x";

    /// Marker file that names the member and pool that own a directory.
    private static final String OWNER = ".pileus-pool";

    private static final String PRIVATE = "rwx------";

    private static final Map<String, String> PARTS =
            new TreeMap<>(
                    Map.of(
                            "containers", PRIVATE,
                            "containers-snapshots", PRIVATE,
                            "custom", PRIVATE,
                            "custom-snapshots", PRIVATE,
                            "images", PRIVATE));

    private final Path pools;
    private final Path stateDir;

    /// Creates the driver for one member.
    ///
    /// @param stateDir the member's state directory
    public DirDriver(Path stateDir) {
        this.stateDir = stateDir.toAbsolutePath().normalize();
        this.pools = this.stateDir.resolve("storage-pools");
    }

    @Override
    public String name() {
        return "dir";
    }

    @Override
    public Map<String, String> create(String pool, Map<String, String> config) {
        var own = pools.resolve(pool);
        var place = place(pool, config);
        try {
            if (place.equals(own)) {
                makeFolder(pools, PASSABLE);
                makeFolder(own, PASSABLE);
            } else {
                demandUsable(place, config.getOrDefault(SOURCE, ""));
            }
            demandEmpty(place, pool);
            for (var part : PARTS.entrySet()) {
                makeFolder(place.resolve(part.getKey()), part.getValue());
            }
            Files.writeString(place.resolve(OWNER), owner(pool));
        } catch (IOException e) {
            throw unusable(place, e);
        }
        return Map.of(SOURCE, place.toString());
    }

    private void demandUsable(Path place, String source) {
        if (!place.isAbsolute() || !Files.isDirectory(place)) {
            throw new ApiException(400, "Source path '" + source + "' doesn't exist");
        }
        if (place.startsWith(stateDir) || stateDir.startsWith(place)) {
            throw new ApiException(
                    400, "Source path '" + source + "' overlaps with the state directory");
        }
    }

    /// Checks that a directory is empty, except for what an earlier attempt to create the pool
    /// left.
    private void demandEmpty(Path place, String pool) throws IOException {
        try (var entries = Files.list(place)) {
            for (var entry : entries.toList()) {
                if (entry.endsWith(OWNER)) {
                    demandOwn(entry, pool);
                } else if (!PARTS.containsKey(entry.getFileName().toString()) || !isEmpty(entry)) {
                    throw new ApiException(400, "Source path '" + place + "' isn't empty");
                }
            }
        }
    }

    /// Rejects a directory marked by another pool; each pool would claim the other's volumes.
    private void demandOwn(Path mark, String pool) throws IOException {
        if (!Files.readString(mark).equals(owner(pool))) {
            throw new ApiException(
                    400, "Source path '" + mark.getParent() + "' is used by another storage pool");
        }
    }

    private String owner(String pool) {
        return stateDir + " " + pool + "\n";
    }

    private static boolean isEmpty(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (var entries = Files.list(folder)) {
            return entries.findAny().isEmpty();
        }
    }

    private static void makeFolder(Path folder, String mode) throws IOException {
        Files.createDirectories(folder);
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(mode));
    }

    @Override
    public void delete(String pool, Map<String, String> config) {
        var place = place(pool, config);
        try {
            for (var part : PARTS.keySet()) {
                var folder = place.resolve(part);
                DirFolders.finishDeletionsIn(folder);
                if (Files.exists(folder) && !isEmpty(folder)) {
                    throw new ApiException(
                            400, "Storage pool directory '" + place + "' isn't empty");
                }
            }
            for (var part : PARTS.keySet()) {
                Files.deleteIfExists(place.resolve(part));
            }
            Files.deleteIfExists(place.resolve(OWNER));
            if (place.equals(pools.resolve(pool))) {
                Files.deleteIfExists(place);
            }
        } catch (IOException e) {
            throw unusable(place, e);
        }
    }

    @Override
    public PoolUsage usage(String pool, Map<String, String> config) {
        var place = place(pool, config);
        try {
            return FileSystemUsage.of(place);
        } catch (NoSuchFileException e) {
            throw new ApiException(500, "Storage pool directory '" + place + "' is missing");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path place(String pool, Map<String, String> config) {
        var source = config.getOrDefault(SOURCE, "");
        return source.isEmpty() ? pools.resolve(pool) : Path.of(source).normalize();
    }

    private static ApiException unusable(Path place, IOException why) {
        return new ApiException(
                500, "Cannot use '%s' for a storage pool: %s".formatted(place, why.getMessage()));
    }

    /// Reads the space and inode usage of a file system. Java has no API for inodes, so they come
    /// from `statvfs` on 64-bit Linux and are 0 elsewhere.
    private static final class FileSystemUsage {
        private static final Logger LOG = LoggerFactory.getLogger(FileSystemUsage.class);

        /// Buffer size in bytes; larger than `struct statvfs` on every Linux.
        private static final int STATVFS_SIZE = 256;

        private static final int FILES_OFFSET = 40;
        private static final int FREE_FILES_OFFSET = 48;
        private static final Optional<MethodHandle> STATVFS = statvfs();

        private FileSystemUsage() {}

        static PoolUsage of(Path path) throws IOException {
            // a FileStore would need the mount point, which is not visible in a chroot
            var folder = path.toRealPath().toFile();
            var total = folder.getTotalSpace();
            return new PoolUsage(new Usage(total - folder.getFreeSpace(), total), inodes(path));
        }

        private static Usage inodes(Path path) {
            if (STATVFS.isEmpty()) {
                return new Usage(0, 0);
            }
            try (var arena = Arena.ofConfined()) {
                var figures = arena.allocate(STATVFS_SIZE, Long.BYTES);
                var result =
                        (int)
                                STATVFS.get()
                                        .invokeExact(arena.allocateFrom(path.toString()), figures);
                if (result != 0) {
                    return new Usage(0, 0);
                }
                var total = figures.get(ValueLayout.JAVA_LONG, FILES_OFFSET);
                return new Usage(
                        total - figures.get(ValueLayout.JAVA_LONG, FREE_FILES_OFFSET), total);
            } catch (Throwable e) {
                LOG.warn("Cannot count the inodes of {}: {}", path, e.getMessage());
                return new Usage(0, 0);
            }
        }

        // the program is started with --enable-native-access
        @SuppressWarnings("restricted")
        private static Optional<MethodHandle> statvfs() {
            if (!System.getProperty("os.name").equals("Linux")
                    || ValueLayout.ADDRESS.byteSize() != Long.BYTES) {
                return Optional.empty();
            }
            var linker = Linker.nativeLinker();
            return linker.defaultLookup()
                    .find("statvfs")
                    .map(function ->
                            linker.downcallHandle(
                                    function,
                                    FunctionDescriptor.of(
                                            ValueLayout.JAVA_INT,
                                            ValueLayout.ADDRESS,
                                            ValueLayout.ADDRESS)));
        }
    }
}
