package dev.pileus.runtime.storage.ceph;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.domain.storage.DriverFeatures;
import dev.pileus.domain.storage.OpenSnapshot;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.runtime.storage.BlockFileSystem;
import dev.pileus.runtime.storage.MountedVolumes;
import dev.pileus.runtime.storage.PathLocks;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The volumes of a `ceph` pool: one RBD image each, with a file system on it.
final class CephVolumes extends MountedVolumes {
    static final Set<PoolFeature> FEATURES = DriverFeatures.CEPH;

    private static final Logger LOG = LoggerFactory.getLogger(CephVolumes.class);
    private static final long BLOCK = 8192;
    private static final long SMALLEST = 8 << 20;
    private static final long SMALLEST_CLONE = 1 << 30;

    /// The kernel maps no image with over 510 snapshots, nor its clones. A resize needs one more.
    private static final int MOST_SNAPSHOTS = 500;

    /// Leaves room for the temporary snapshots of exports, so that a full volume can be backed up.
    private static final int MOST_WHILE_READ = 508;

    /// The kernel maps no image with over 16 ancestors. Reading a snapshot needs one more.
    private static final int MOST_ANCESTORS = 12;

    private final CephKeys keys;
    private final RbdImages images;
    private final ImageNames names;
    private final ImageMounts mounts;

    /// Creates the volume driver of one `ceph` pool.
    ///
    /// @param pool the pool's directory on this member
    CephVolumes(CephKeys keys, RbdImages images, Path pool) {
        super(pool);
        this.keys = keys;
        this.images = images;
        this.names = new ImageNames(keys.filesystem());
        this.mounts = new ImageMounts(images, pool, keys.mountOptions());
    }

    @Override
    public Set<PoolFeature> features() {
        return FEATURES;
    }

    @Override
    public Map<String, List<String>> list(VolumeName.Kind kind) {
        var own =
                images.names().stream()
                        .filter(image -> names.volume(kind, image).isPresent())
                        .toList();
        var snapshots = own.isEmpty() ? Map.<String, List<String>>of() : images.allSnapshots();
        return own.stream()
                .collect(
                        Collectors.toMap(
                                image -> names.volume(kind, image).orElseThrow(),
                                image -> visible(snapshots.getOrDefault(image, List.of()))));
    }

    @Override
    public boolean exists(VolumeName volume) {
        return images.names().contains(names.image(volume));
    }

    @Override
    public List<String> snapshots(VolumeName volume) {
        return visible(images.snapshots(names.image(volume)));
    }

    private static List<String> visible(List<String> snapshots) {
        return snapshots.stream()
                .flatMap(snapshot -> ImageNames.snapshotName(snapshot).stream())
                .toList();
    }

    @Override
    public String location(VolumeName volume, String snapshot) {
        return images.spec(snapshot.isEmpty() ? names.image(volume) : at(volume, snapshot));
    }

    @Override
    public void create(VolumeName volume, VolumeSettings settings) {
        var type =
                BlockFileSystem.named(
                        settings.filesystem().isEmpty()
                                ? keys.filesystem()
                                : settings.filesystem());
        var image = names.image(volume);
        images.create(image, rounded(settings.size() > 0 ? settings.size() : keys.volumeSize()));
        mounts.format(image, path(volume), type);
    }

    @Override
    public void clone(VolumeName from, String snapshot, VolumeName to) {
        var origin = names.image(from);
        if (!snapshot.isEmpty()) {
            derive(from, ImageNames.snapshot(snapshot), to);
        } else if (from.kind() == VolumeName.Kind.IMAGE && !isMounted(from)) {
            if (!images.snapshots(origin).contains(ImageNames.READONLY)) {
                takeSnapshot(from, ImageNames.READONLY);
            }
            derive(from, ImageNames.READONLY, to);
        } else {
            var moment = "clone_" + names.image(to);
            images.removeSnapshot(origin, moment);
            takeSnapshot(from, moment);
            try {
                derive(from, moment, to);
            } finally {
                images.removeSnapshot(origin, moment);
            }
        }
    }

    private void derive(VolumeName from, String snapshot, VolumeName to) {
        var origin = names.image(from);
        if (keys.clones() && images.countAncestors(origin) < MOST_ANCESTORS) {
            images.clone(origin + "@" + snapshot, names.image(to));
        } else {
            images.copy(origin + "@" + snapshot, names.image(to));
        }
    }

    @Override
    public void rename(VolumeName from, VolumeName to) {
        free(from);
        images.rename(names.image(from), names.image(to));
    }

    /// Replaces a volume's files with those of `staged`. If that is an unmodified clone of one of
    /// the volume's snapshots and not smaller than the volume, rolls the RBD image back, which
    /// keeps their data shared; otherwise copies the files. A smaller volume first gets the size of
    /// `staged`, so that they fit, and is shrunk again if possible.
    @Override
    public void replace(VolumeName volume, VolumeName staged) throws InterruptedException {
        if (images.info(names.image(staged)).isEmpty() && exists(staged)) {
            // Only the removal is left: Ceph lists a partly removed image, but cannot open it.
            delete(staged);
            return;
        }
        var image = names.image(volume);
        var clone = images.known(names.image(staged));
        mounts.undoUnfinishedResize(image, path(volume));
        var size = images.known(image).size();
        if (!isMounted(staged)
                && clone.parent().startsWith(image + "@")
                && clone.size() >= size
                && images.allocated(names.image(staged)) == 0) {
            free(volume);
            images.rollBack(clone.parent());
        } else {
            // Grows the file system also if the sizes are equal, in case an earlier call was
            // interrupted after growing the image.
            if (clone.size() >= size) {
                resize(volume, clone.size());
            }
            copy(staged, CURRENT, volume, CURRENT);
        }
        delete(staged);
        if (clone.size() > size) {
            shrinkIfPossible(volume, size);
        }
    }

    private void shrinkIfPossible(VolumeName volume, long bytes) {
        try {
            resize(volume, bytes);
        } catch (ApiException e) {
            LOG.warn(
                    "The restored volume {} keeps the size of its snapshot: {}",
                    volume.name(),
                    e.text());
        }
    }

    @Override
    public void delete(VolumeName volume) {
        unmount(volume);
        if (exists(volume)) {
            free(volume);
            images.remove(names.image(volume));
        }
    }

    /// Unmounts a volume here, and fails with 409 if another member holds it.
    private void free(VolumeName volume) {
        var image = names.image(volume);
        PathLocks.run(
                path(volume),
                () -> {
                    unmount(volume);
                    images.info(image)
                            .ifPresent(info -> mounts.mapping(image).requireFree(info.id()));
                });
    }

    /// Flushes the volume and takes a crash-consistent RBD snapshot. The file system is not frozen,
    /// since it would stay frozen if the daemon died.
    @Override
    public void snapshot(VolumeName volume, String name) {
        deleteSnapshot(volume, name);
        takeSnapshot(volume, ImageNames.snapshot(name));
    }

    private void takeSnapshot(VolumeName volume, String snapshot) {
        boolean forReading =
                ImageNames.snapshotName(snapshot).filter(Purpose.SNAPSHOT::marks).isPresent();
        int most = forReading ? MOST_WHILE_READ : MOST_SNAPSHOTS;
        if (images.countSnapshots(names.image(volume)) >= most) {
            throw new ApiException(
                    400,
                    "A volume on Ceph can have at most %d snapshots and copies together: delete some"
                            .formatted(MOST_SNAPSHOTS));
        }
        mounts.undoUnfinishedResize(names.image(volume), path(volume));
        mounts.flush(path(volume));
        images.snapshot(names.image(volume), snapshot);
    }

    @Override
    public void renameSnapshot(VolumeName volume, String from, String to) {
        images.renameSnapshot(
                names.image(volume), ImageNames.snapshot(from), ImageNames.snapshot(to));
    }

    @Override
    public void deleteSnapshot(VolumeName volume, String name) {
        images.removeSnapshot(names.image(volume), ImageNames.snapshot(name));
    }

    @Override
    public OpenSnapshot openSnapshot(VolumeName volume, String name) {
        return mounts.view(at(volume, name));
    }

    @Override
    public Path mount(VolumeName volume) {
        PathLocks.run(
                path(volume),
                () -> {
                    keepMounted(volume);
                    mounts.mount(names.image(volume), path(volume));
                    outdateClonedState(volume);
                });
        return path(volume);
    }

    @Override
    public void unmount(VolumeName volume) {
        mounts.unmount(names.image(volume), path(volume));
    }

    /// Revokes other members' access to a volume: blocklists the Ceph client that holds the RBD
    /// image's lock and any other that has the image open, then releases the lock.
    @Override
    public void fence(VolumeName volume, Runnable confirm) {
        var image = names.image(volume);
        images.info(image)
                .map(info -> images.lock(info.id()))
                .ifPresent(lock -> {
                    var holder = lock.holder();
                    var clients = new TreeSet<>(images.watchers(image));
                    holder.ifPresent(held -> clients.add(ImageHolder.of(held.cookie()).address()));
                    confirm.run();
                    if (!clients.isEmpty()) {
                        new Blocklist(images.client()).fence(clients);
                    }
                    holder.ifPresent(lock::release);
                });
    }

    /// Resizes a volume's RBD image and file system. A size of 0 changes nothing, since an RBD
    /// image cannot be unlimited.
    @Override
    public void resize(VolumeName volume, long bytes) {
        if (bytes > 0) {
            requireRoomForJournal(volume, bytes);
            new ImageResizer(images, mounts, names.image(volume), path(volume))
                    .resize(rounded(bytes));
            outdateClonedState(volume);
        }
    }

    /// Refuses with 400 to shrink a new clone of an instance image below 1 GiB, since it would keep
    /// the image's large journal. The image is then unpacked into a volume of that size instead.
    private void requireRoomForJournal(VolumeName volume, long bytes) {
        if (volume.isTemporary() && bytes < SMALLEST_CLONE) {
            var clone = images.known(names.image(volume));
            if (bytes < clone.size() && clone.parent().endsWith("@" + ImageNames.READONLY)) {
                throw new ApiException(400, "A clone of an image cannot be made smaller than 1GiB");
            }
        }
    }

    private void outdateClonedState(VolumeName volume) {
        if (volume.kind() == VolumeName.Kind.IMAGE) {
            images.removeSnapshot(names.image(volume), ImageNames.READONLY);
        }
    }

    /// Returns a volume's usage from its file system if it is mounted on this member, and otherwise
    /// from Ceph, since another member may hold it.
    @Override
    public Usage usage(VolumeName volume, String snapshot) {
        var image = snapshot.isEmpty() ? names.image(volume) : at(volume, snapshot);
        var size = images.known(image).size();
        var files = path(volume).toFile();
        if (snapshot.isEmpty() && isMounted(volume)) {
            return new Usage(files.getTotalSpace() - files.getFreeSpace(), size);
        }
        return new Usage(keys.measures() ? images.allocated(image) : 0, size);
    }

    @Override
    public void tidy() {
        mounts.tidy(this::pointOf);
    }

    void unmountAll() {
        mounts.unmountAll(this::pointOf);
    }

    private Path pointOf(String image) {
        return path(
                ImageNames.volume(image)
                        .orElseThrow(() ->
                                new ApiException(
                                        500, "The RBD image %s is no volume".formatted(image))));
    }

    private String at(VolumeName volume, String snapshot) {
        return names.image(volume) + "@" + ImageNames.snapshot(snapshot);
    }

    private static long rounded(long bytes) {
        if (bytes < SMALLEST) {
            throw new ApiException(400, "A volume on Ceph needs a size of at least 8MiB");
        }
        return Math.ceilDiv(bytes, BLOCK) * BLOCK;
    }
}
