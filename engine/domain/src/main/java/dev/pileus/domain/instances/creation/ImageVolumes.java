package dev.pileus.domain.instances.creation;

import dev.pileus.api.ApiException;
import dev.pileus.database.Database;
import dev.pileus.database.DatabaseException;
import dev.pileus.database.Reader;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeName.Kind;
import dev.pileus.domain.storage.VolumeSettings;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps each image unpacked once in the copy-on-write pools that use it, so that a new instance is
/// a clone. Thread-safe.
///
/// An image's volume is named after its fingerprint, and after the file system if one is asked for.
/// It gets that name only when it is complete; until then it has a temporary name of the instance
/// that needs it, so members that share a pool never write to the same volume.
public final class ImageVolumes {
    /// The tables whose changes [#follow] reacts to.
    public static final Set<String> TABLES = Set.of("images");

    private static final Logger LOG = LoggerFactory.getLogger(ImageVolumes.class);

    private final Database database;
    private final ThisMember here;
    private final LocalPools pools;
    private final KeyedLocks work;
    private final Map<PoolVolume, ReentrantLock> locks = new ConcurrentHashMap<>();
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    /// Creates the manager of the unpacked image volumes in this member's storage pools.
    ///
    /// @param work the per-instance locks
    public ImageVolumes(Database database, ThisMember here, LocalPools pools, KeyedLocks work) {
        this.database = database;
        this.here = here;
        this.pools = pools;
        this.work = work;
    }

    /// Unpacks an image into a new volume.
    @FunctionalInterface
    interface Unpacking {
        void into(PoolVolume volume) throws InterruptedException;
    }

    /// Creates a volume with the files of an image, replacing an existing one.
    ///
    /// @param target a temporary volume of an instance whose lock the caller holds
    /// @return false if the image was unpacked for this call; true if an earlier copy was cloned
    boolean create(
            PoolVolume target, String fingerprint, VolumeSettings settings, Unpacking unpacking)
            throws InterruptedException {
        if (target.has(PoolFeature.COPY_ON_WRITE)) {
            try {
                return clone(target, fingerprint, settings, unpacking);
            } catch (ApiException e) {
                // Falls back to unpacking into the target if it has a size limit: a cloned block
                // volume may be too small for the image, or too large to shrink to that size.
                if (settings.size() == 0) {
                    throw e;
                }
                LOG.debug("Unpacks image {} into {}: {}", fingerprint, target, e.text());
            }
        }
        target.create(settings);
        unpacking.into(target);
        return false;
    }

    private boolean clone(
            PoolVolume target, String fingerprint, VolumeSettings settings, Unpacking unpacking)
            throws InterruptedException {
        var name =
                settings.filesystem().isEmpty()
                        ? fingerprint
                        : fingerprint + "_" + settings.filesystem();
        var image = pools.volume(target.pool(), new VolumeName(Kind.IMAGE, name));
        var lock = lock(image);
        seen.add(fingerprint);
        lock.lockInterruptibly();
        try {
            var found = image.exists();
            if (!found) {
                unpack(
                        image,
                        image.sibling(target.name().name()),
                        new VolumeSettings(0, settings.filesystem()),
                        unpacking);
            }
            target.createFrom(image, VolumeDriver.CURRENT, settings);
            return found;
        } finally {
            lock.unlock();
        }
    }

    private void unpack(
            PoolVolume image, PoolVolume draft, VolumeSettings settings, Unpacking unpacking)
            throws InterruptedException {
        try {
            draft.create(settings);
            unpacking.into(draft);
            draft.unmount();
            if (!image.exists()) {
                pools.volumes(image.pool()).rename(draft.name(), image.name());
            }
        } catch (ApiException e) {
            // Ignores the failure if the image volume exists: another member of a shared pool may
            // have created it first.
            if (!image.exists()) {
                throw e;
            }
        } finally {
            draft.delete();
        }
    }

    private ReentrantLock lock(PoolVolume image) {
        return locks.computeIfAbsent(image, _ -> new ReentrantLock());
    }

    /// Runs [#prune] if an image has been deleted since the last call.
    public void follow() throws InterruptedException {
        var present = database.read(ImageVolumes::fingerprints);
        var deleted = seen.retainAll(present);
        seen.addAll(present);
        if (deleted) {
            prune();
        }
    }

    /// Deletes the volumes of images that no project has any more, and those whose unpacking was
    /// interrupted. Volumes in use are skipped until the next call.
    public void prune() throws InterruptedException {
        for (var pool : database.read(reader -> Instances.pools(reader, here.id()))) {
            try {
                var driver = pools.volumes(pool);
                if (driver.features().contains(PoolFeature.COPY_ON_WRITE)) {
                    for (var name : driver.list(Kind.IMAGE).keySet()) {
                        prune(new PoolVolume(pool, driver, new VolumeName(Kind.IMAGE, name)));
                    }
                }
            } catch (ApiException | DatabaseException e) {
                LOG.warn(
                        "Cannot delete the unused images in storage pool {}: {}",
                        pool,
                        e.getMessage());
            }
        }
    }

    private void prune(PoolVolume volume) throws InterruptedException {
        var owner = volume.name().owner();
        if (owner.isPresent()) {
            work.<RuntimeException>unlessBusy(
                    owner.getAsLong(),
                    held -> {
                        if (!volume.has(PoolFeature.SHARED) || !isElsewhere(held.row())) {
                            volume.delete();
                        }
                    });
            return;
        }
        var fingerprint = volume.name().name().split("_", 2)[0];
        if (database.read(ImageVolumes::fingerprints).contains(fingerprint)) {
            seen.add(fingerprint);
            return;
        }
        var lock = lock(volume);
        if (lock.tryLock()) {
            try {
                if (!database.readLatest(ImageVolumes::fingerprints).contains(fingerprint)) {
                    volume.delete();
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /// Returns whether the instance is located on another member, which may still be unpacking an
    /// image into its temporary volume.
    private boolean isElsewhere(long row) {
        return database.readLatest(reader -> Instances.find(reader, row))
                .filter(instance -> instance.member() != here.id())
                .isPresent();
    }

    private static Set<String> fingerprints(Reader reader) {
        return Set.copyOf(
                reader.select("SELECT DISTINCT fingerprint FROM images")
                        .list(row -> row.text("fingerprint")));
    }
}
