package dev.pileus.runtime.storage.labels;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.StorageTool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.HexFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The state of one ZFS or LVM pool that is shared within the daemon: its catalog of volumes and
/// the directory of its mounts. Thread-safe.
public final class LabelledPool {
    private static final Logger LOG = LoggerFactory.getLogger(LabelledPool.class);
    private static final StorageTool UMOUNT = new StorageTool("umount", "mount");
    private static final SecureRandom RANDOM = new SecureRandom();

    /// The mount points are two levels below the pool's directory.
    private static final int DEPTH = 2;

    private final Catalog catalog;
    private final Path mounts;

    /// Creates a pool's shared state without accessing the host.
    public LabelledPool(LabelStore store, Path stateDir, String pool) {
        this.catalog = new Catalog(store, LabelledPool::newId);
        this.mounts = stateDir.resolve("storage-pools").resolve(pool);
    }

    /// Returns a random ID for a dataset, logical volume or snapshot.
    public static String newId() {
        return HexFormat.of().toHexDigits(RANDOM.nextLong());
    }

    public Catalog catalog() {
        return catalog;
    }

    Path mounts() {
        return mounts;
    }

    /// Returns the directory below which temporary datasets or logical volumes, such as the clones
    /// for reading snapshots, are mounted, each under its ID.
    Path workingCopies() {
        return mounts.resolve("open");
    }

    /// Unmounts a directory if it is mounted, and removes it, which also detaches the copies of the
    /// mount in other mount namespaces.
    static void unmount(Path point) {
        if (MountPoints.isMounted(point)) {
            UMOUNT.run("--", point.toString());
        }
        removeIfEmpty(point);
    }

    /// Unmounts all volumes and working copies, and removes the pool's directory.
    public void unmountAll() {
        MountPoints.below(mounts).forEach(LabelledPool::unmount);
        if (Files.isDirectory(mounts)) {
            try (var folders = Files.walk(mounts, DEPTH)) {
                folders.filter(Files::isDirectory)
                        .sorted(Comparator.reverseOrder())
                        .forEach(LabelledPool::removeIfEmpty);
            } catch (IOException | UncheckedIOException e) {
                throw new ApiException(500, "Cannot read %s: %s".formatted(mounts, e.getMessage()));
            }
        }
    }

    /// Destroys the remains of deleted volumes, in preparation for deleting the pool.
    ///
    /// @throws ApiException 400 if the pool holds volumes
    public void clear() {
        catalog.refresh();
        if (!catalog.isEmpty()) {
            throw new ApiException(400, "The storage pool still holds volumes");
        }
        unmountAll();
        catalog.tidy();
    }

    private static void removeIfEmpty(Path folder) {
        try {
            Files.deleteIfExists(folder);
        } catch (IOException e) {
            LOG.warn("Cannot remove the directory {}: {}", folder, e.toString());
        }
    }
}
