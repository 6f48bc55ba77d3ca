package dev.pileus.domain.instances.creation;

import dev.pileus.api.ApiException;
import dev.pileus.api.InstanceSource;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.instances.InstanceStatements;
import dev.pileus.domain.instances.InstanceVolume;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.SnapshotsRepository;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.StoredInstanceSnapshot;
import dev.pileus.domain.instances.creation.ImageSource.BaseImage;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.operations.Progress;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.transfer.Freezer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Fills the volumes of new and rebuilt instances on this member from an image or another instance.
public final class RootVolumeFiller {
    private final Database database;
    private final ImageSource images;
    private final ImageVolumes unpacked;
    private final InstanceVolumes volumes;
    private final RootFolders roots;
    private final KeyedLocks work;
    private final InstanceRunner power;

    public RootVolumeFiller(
            Database database,
            ImageSource images,
            ImageVolumes unpacked,
            InstanceVolumes volumes,
            RootFolders roots,
            KeyedLocks work,
            InstanceRunner power) {
        this.database = database;
        this.images = images;
        this.unpacked = unpacked;
        this.volumes = volumes;
        this.roots = roots;
        this.work = work;
        this.power = power;
    }

    /// Fills a new instance's temporary volume from its source. The caller renames it afterwards,
    /// so that no client can plant a symbolic link while root is still writing.
    ///
    /// @return the statements that record the image's use, which the caller adds to its next write
    Batch fill(
            StoredInstance instance,
            InstanceSource source,
            boolean allowInconsistent,
            Progress progress)
            throws InterruptedException {
        return switch (source.type()) {
            case "image" -> stage(instance, Optional.of(image(instance, source)), progress);
            case "copy" -> {
                copy(instance, source, allowInconsistent);
                yield Batch.empty();
            }
            default -> stage(instance, Optional.empty(), progress);
        };
    }

    /// Returns the volume that a new instance has once it is complete.
    PoolVolume volume(StoredInstance instance) {
        return volumes.of(instance);
    }

    private BaseImage image(StoredInstance instance, InstanceSource source) {
        return database.readLatest(reader -> images.find(reader, instance.project(), source))
                .orElseThrow(() -> new ApiException(404, "The image is no longer there"));
    }

    /// Prepares new files for an instance in a temporary volume, leaving its current volume
    /// untouched.
    ///
    /// @param image the image to unpack; empty for an empty root file system
    /// @return the statements that record the image's use, which the caller adds to its next write
    Batch stage(StoredInstance instance, Optional<BaseImage> image, Progress progress)
            throws InterruptedException {
        var incoming = volumes.incoming(instance);
        var settings = volumes.settings(instance);
        if (image.isEmpty()) {
            incoming.create(settings);
            roots.create(new InstanceVolume(incoming.mount()).rootfs());
            return Batch.empty();
        }
        var fingerprint = image.get().fingerprint();
        var cloned =
                unpacked.create(
                        incoming,
                        fingerprint,
                        settings,
                        volume -> unpack(instance, image.get(), volume, progress));
        return cloned ? images.use(fingerprint) : Batch.empty();
    }

    private void unpack(
            StoredInstance instance, BaseImage image, PoolVolume volume, Progress progress)
            throws InterruptedException {
        var files = new InstanceVolume(volume.mount());
        images.unpack(instance.project(), image, files.folder(), progress);
        if (!roots.exists(files.rootfs())) {
            throw new ApiException(400, "The image has no rootfs");
        }
    }

    /// Commits a rebuild by renaming the staged volume to mark it as the replacement of the
    /// instance's volume. [#swap], the next start or `InstanceRecovery` then puts it in place.
    void commit(Held held, StoredInstance instance) {
        var incoming = volumes.incoming(instance);
        incoming.moveTo(incoming.temporary(VolumeName.Purpose.RESTORED, held.row()));
    }

    /// Replaces the instance's volume with the staged volume that [#commit] has marked as its
    /// replacement.
    void swap(StoredInstance instance) {
        var _ = volumes.whole(instance);
    }

    /// Deletes the temporary volume that [#stage] has prepared for an instance.
    void discard(StoredInstance instance) {
        volumes.incoming(instance).delete();
    }

    private void copy(StoredInstance instance, InstanceSource source, boolean allowInconsistent)
            throws InterruptedException {
        var parts = source.source().split("/", 2);
        var project = source.project().isEmpty() ? instance.project() : source.project();
        var original = database.readLatest(reader -> Instances.known(reader, project, parts[0]));
        var from = volumes.of(original);
        var samePool = from.pool().equals(volumes.of(instance).pool());
        var clones =
                samePool
                        && from.isAtomic()
                        && (source.withoutSnapshots()
                                || snapshots(original).isEmpty()
                                || from.hasSubvolumes());
        var freezes = parts.length == 1 && !clones && !allowInconsistent;
        // Takes the source's lock only if needed, so that copies of a template run in parallel.
        if (samePool && !(freezes && power.power(original).isUp())) {
            copyFiles(instance, source, original);
            return;
        }
        work.<RuntimeException>alone(
                original.id(),
                _ -> {
                    var now = Instances.resident(database, original.member(), original.id());
                    var freezer = freezes ? power.freezer(now) : Freezer.NONE;
                    freezer.whileFrozen(() -> copyFiles(instance, source, now));
                });
    }

    private void copyFiles(StoredInstance instance, InstanceSource source, StoredInstance original)
            throws InterruptedException {
        var parts = source.source().split("/", 2);
        var from = volumes.of(original);
        var before = snapshots(original);
        var settings = volumes.settings(instance);
        if (parts.length > 1) {
            volumes.copier().copySnapshot(volumes.incoming(instance), from, parts[1], settings);
        } else {
            var copied = source.withoutSnapshots() ? List.<StoredInstanceSnapshot>of() : before;
            volumes.copier()
                    .copy(
                            volumes.incoming(instance),
                            from,
                            copied.stream().map(StoredInstanceSnapshot::name).toList(),
                            settings);
            insert(instance, copied);
        }
        requireUnmoved(original, before);
    }

    /// Throws 409 if the source or one of its snapshots was renamed during the copy. Volumes are
    /// found by name, so the copied files may belong to another instance or snapshot.
    private void requireUnmoved(StoredInstance original, List<StoredInstanceSnapshot> snapshots) {
        var now = database.readLatest(reader -> Instances.latest(reader, original));
        if (!now.handle().equals(original.handle())
                || snapshots(now).stream().anyMatch(one -> isRenamed(one, snapshots))) {
            throw new ApiException(
                    409,
                    "\"%s\" or a snapshot was renamed while it was copied"
                            .formatted(original.name()));
        }
    }

    private static boolean isRenamed(
            StoredInstanceSnapshot now, List<StoredInstanceSnapshot> before) {
        return before.stream()
                .anyMatch(one -> (one.id() == now.id()) != one.name().equals(now.name()));
    }

    private void insert(StoredInstance instance, List<StoredInstanceSnapshot> copied) {
        if (copied.isEmpty()) {
            return;
        }
        database.change(reader -> {
            var batch = Batch.builder();
            copied.forEach(snapshot ->
                    batch.add(
                            InstanceStatements.snapshot(
                                    instance.id(),
                                    snapshot.name(),
                                    snapshot.content(),
                                    snapshot.createdAt(),
                                    snapshot.expiresAt())));
            return batch.build();
        });
    }

    private List<StoredInstanceSnapshot> snapshots(StoredInstance instance) {
        return database.read(reader -> SnapshotsRepository.all(reader, instance));
    }

    /// Creates and finds the root directories of instances in their mounted volumes.
    public interface RootFolders {
        /// Creates an empty `rootfs` directory that every user may read.
        void create(Path rootfs);

        /// Returns whether the `rootfs` path exists, without following a symbolic link.
        boolean exists(Path rootfs);
    }
}
