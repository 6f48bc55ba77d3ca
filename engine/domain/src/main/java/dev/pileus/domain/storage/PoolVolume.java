package dev.pileus.domain.storage;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.base.Sizes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A volume in one of this member's pools, which need not exist. Methods that have a namesake in
/// [VolumeDriver] are described there. Two objects are equal if pool and name are.
///
/// Creating or renaming replaces only a volume with a temporary name. Under any other name, an
/// existing volume is refused with 409, since the database may be older than the pool.
public final class PoolVolume {
    private static final Logger LOG = LoggerFactory.getLogger(PoolVolume.class);

    private final String pool;
    private final VolumeDriver driver;
    private final VolumeName name;

    public PoolVolume(String pool, VolumeDriver driver, VolumeName name) {
        this.pool = pool;
        this.driver = driver;
        this.name = name;
    }

    public String pool() {
        return pool;
    }

    public VolumeName name() {
        return name;
    }

    public boolean has(PoolFeature feature) {
        return driver.features().contains(feature);
    }

    /// Returns whether a copy from another pool or member must arrive as differences, to keep its
    /// nested subvolumes or the space that its snapshots share.
    public boolean needsDifferences(boolean withSnapshots) {
        return driver.hasSubvolumes() || (withSnapshots && has(PoolFeature.COPY_ON_WRITE));
    }

    /// Returns the volume of another name and the same kind in this pool.
    public PoolVolume sibling(String other) {
        return new PoolVolume(pool, driver, new VolumeName(name.kind(), other));
    }

    /// Returns the temporary volume that an instance or custom volume has in this pool for the
    /// given purpose.
    ///
    /// @param row the owner's ID in the database
    public PoolVolume temporary(VolumeName.Purpose purpose, long row) {
        return sibling(purpose.of(row));
    }

    /// Returns this volume, and the existing temporary volumes of its owner in this pool.
    ///
    /// @param row the owner's ID in the database
    public List<PoolVolume> withTemporaries(long row) {
        var temporary =
                driver.list(name.kind()).keySet().stream()
                        .map(this::sibling)
                        .filter(other -> other.name.owner().equals(OptionalLong.of(row)));
        return Stream.concat(Stream.of(this), temporary).toList();
    }

    public boolean exists() {
        return driver.exists(name);
    }

    public List<String> snapshots() {
        return driver.snapshots(name);
    }

    public String location(String snapshot) {
        return driver.location(name, snapshot);
    }

    /// Checks that the pool holds nothing under this name, which the database has found free. In a
    /// `dir` or `btrfs` pool, snapshots can exist without their volume.
    ///
    /// @throws ApiException 409
    public void requireFree() {
        if (exists()) {
            throw occupied(VolumeDriver.CURRENT);
        }
        var snapshots = snapshots();
        if (!snapshots.isEmpty()) {
            throw occupied(snapshots.getFirst());
        }
    }

    private ApiException occupied(String snapshot) {
        return new ApiException(
                409,
                "Storage pool \"%s\" already holds %s, which belongs to no instance or volume in the database. Choose another name, or save that data and remove it from the pool"
                        .formatted(pool, location(snapshot)));
    }

    private void makeRoom() {
        if (name.isTemporary()) {
            delete();
        } else {
            requireFree();
        }
    }

    /// Creates the volume empty.
    public void create(VolumeSettings settings) {
        makeRoom();
        driver.create(name, settings);
    }

    /// Creates the volume empty before files are copied into it. If the driver has soft quotas, the
    /// size limit is set only afterwards, by [#filled].
    public void createToFill(VolumeSettings settings) {
        create(driver.hasSoftQuotas() ? VolumeSettings.DEFAULT : settings);
    }

    /// Sets the volume's size limit after it has been filled, if [#createToFill] deferred it
    /// because the driver has soft quotas.
    public void filled(VolumeSettings settings) {
        if (driver.hasSoftQuotas() && settings.size() > 0) {
            resize(settings.size());
        }
    }

    /// Works as [#filled(VolumeSettings)] for a copy, which takes more space than its source if
    /// files shared or compressed their data there.
    ///
    /// @param sourceUsage the source's [#countedUsage]
    /// @throws ApiException 400 if the source fitted the size, and the copy could not be written to
    public void filled(VolumeSettings settings, long sourceUsage) {
        filled(settings);
        if (sourceUsage > 0 && sourceUsage < settings.size()) {
            var needed = countedUsage();
            if (needed > Math.max(settings.size(), withMargin(sourceUsage))) {
                throw new ApiException(
                        400,
                        "The files would take %s on the target, more than the size of %s, since shared or compressed data is copied in full. Raise the size first"
                                .formatted(Sizes.words(needed), Sizes.words(settings.size())));
            }
        }
    }

    /// Creates the volume with the files of another one in any pool.
    ///
    /// @param snapshot may be [VolumeDriver#CURRENT]
    public void createFrom(PoolVolume source, String snapshot, VolumeSettings settings)
            throws InterruptedException {
        if (!source.pool.equals(pool)) {
            create(settings);
            copyFrom(source, snapshot, VolumeDriver.CURRENT);
            return;
        }
        makeRoom();
        driver.clone(source.name, snapshot, name);
        if (settings.size() > 0) {
            resize(settings.size());
        }
    }

    /// Creates the volume as a copy of another one in any pool.
    ///
    /// @param snapshots the snapshots to copy as well, oldest first
    public void createCopyOf(PoolVolume source, List<String> snapshots, VolumeSettings settings)
            throws InterruptedException {
        if (snapshots.isEmpty()) {
            createFrom(source, VolumeDriver.CURRENT, settings);
            return;
        }
        create(settings);
        for (var snapshot : snapshots) {
            copyFrom(source, snapshot, snapshot);
        }
        copyFrom(source, VolumeDriver.CURRENT, VolumeDriver.CURRENT);
    }

    /// Copies files from a volume in any pool into this one, under the rules of
    /// [VolumeDriver#receive].
    public void copyFrom(PoolVolume source, String snapshot, String asSnapshot)
            throws InterruptedException {
        if (source.pool.equals(pool)) {
            driver.copy(source.name, snapshot, name, asSnapshot);
            return;
        }
        try (var stream = source.send(snapshot)) {
            receive(asSnapshot, stream);
        } catch (IOException e) {
            throw new ApiException(500, "Cannot copy the files: " + e.getMessage());
        }
    }

    /// Creates the volume empty if only its snapshots exist, so that they can be renamed with it.
    void adoptSnapshots() {
        if (!exists()) {
            driver.create(name, VolumeSettings.DEFAULT);
        }
    }

    /// Renames the volume if it exists.
    ///
    /// @param target in the same pool
    public void moveTo(PoolVolume target) {
        if (!target.pool.equals(pool)) {
            throw new IllegalArgumentException(target + " is not in the pool of " + this);
        }
        if (exists()) {
            if (target.exists()) {
                target.makeRoom();
            }
            driver.rename(name, target.name);
        }
    }

    /// Replaces the volume's files with those of a temporary volume, if that exists.
    public void replaceWith(PoolVolume staged) throws InterruptedException {
        if (staged.exists()) {
            driver.replace(name, staged.name);
        }
    }

    public void delete() {
        driver.delete(name);
    }

    /// Deletes the volume under a name that tells recovery to complete the deletion.
    ///
    /// @param row the owner's ID in the database
    public void discard(long row) {
        var discarded = temporary(VolumeName.Purpose.DISCARDED, row);
        try {
            moveTo(discarded);
        } catch (ApiException e) {
            // A full pool may refuse a rename, and still allow the deletion.
            LOG.info("Deletes {} under its own name: {}", this, e.text());
        }
        delete();
        discarded.delete();
    }

    public void snapshot(String snapshot) throws InterruptedException {
        driver.snapshot(name, snapshot);
    }

    public boolean isAtomic() {
        return driver.isAtomic(name);
    }

    /// Renames a snapshot if it exists. A snapshot that has the new name is kept under another.
    public void moveSnapshot(String from, String to) {
        var present = snapshots();
        if (present.contains(from)) {
            if (present.contains(to)) {
                UnknownData.keepSnapshot(this, to);
            }
            driver.renameSnapshot(name, from, to);
        }
    }

    public void deleteSnapshot(String snapshot) {
        driver.deleteSnapshot(name, snapshot);
    }

    public OpenSnapshot openSnapshot(String snapshot) {
        return driver.openSnapshot(name, snapshot);
    }

    public Path path() {
        return driver.path(name);
    }

    public boolean isMounted() {
        return driver.isMounted(name);
    }

    public Path mount() {
        return driver.mount(name);
    }

    public void unmount() {
        driver.unmount(name);
    }

    /// Announces a rename of this volume; see [VolumeDriver#expectRename].
    public void expectRename() {
        driver.expectRename(name);
    }

    public boolean renamesWhileOpen() {
        return driver.renamesWhileOpen();
    }

    /// Throws 400 if this mounted volume cannot be idmapped into an unprivileged container.
    public void requireIdmap(boolean readOnly) {
        driver.idmapObstacle(readOnly)
                .ifPresent(why -> {
                    throw new ApiException(
                            400,
                            "In storage pool \"%s\", only instances with security.privileged=true can use volumes: %s"
                                    .formatted(pool(), why));
                });
    }

    /// Revokes other members' access; see [VolumeDriver#fence(VolumeName, Runnable)].
    public void fence(Runnable confirm) {
        driver.fence(name, confirm);
    }

    /// Revokes the access to this shared volume of the cluster member with the given row ID.
    public void fence(long member, Runnable confirm) {
        driver.fence(name, Long.toString(member), confirm);
    }

    /// Changes the quota; does nothing in a pool without quotas.
    public void resize(long bytes) {
        if (has(PoolFeature.QUOTAS)) {
            driver.resize(name, bytes);
        }
    }

    public Usage usage(String snapshot) {
        return driver.usage(name, snapshot);
    }

    public long freeSpace() {
        return driver.freeSpace();
    }

    public long sizeOfCopy() {
        return driver.sizeOfCopy(name);
    }

    public boolean hasSubvolumes() {
        return driver.hasSubvolumes();
    }

    public boolean hasSoftQuotas() {
        return driver.hasSoftQuotas();
    }

    public long countedUsage() {
        return driver.countedUsage(name);
    }

    /// Adds 1 MiB and 2 %, by which the same files may take more space in another volume. The
    /// result can be doubled without an overflow.
    public static long withMargin(long bytes) {
        return Math.min(bytes, Long.MAX_VALUE / 4) + bytes / 50 + (1 << 20);
    }

    public InputStream send(String snapshot) {
        return driver.send(name, snapshot);
    }

    public void receive(String snapshot, InputStream stream) {
        driver.receive(name, snapshot, stream);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PoolVolume volume
                && pool.equals(volume.pool)
                && name.equals(volume.name);
    }

    @Override
    public int hashCode() {
        return Objects.hash(pool, name);
    }

    @Override
    public String toString() {
        return pool + "/" + name.name();
    }
}
