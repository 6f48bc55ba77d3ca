package dev.pileus.runtime.storage.labels;

import dev.pileus.api.ApiException;
import dev.pileus.domain.storage.DriverFeatures;
import dev.pileus.domain.storage.OpenSnapshot;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.runtime.FileModes;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.MountedVolumes;
import dev.pileus.runtime.storage.PathLocks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The base of the ZFS and LVM drivers, which find their volumes and snapshots through a [Catalog].
/// A snapshot is read through a clone, so that it can be deleted while it is open.
public abstract class LabelledVolumes extends MountedVolumes {
    public static final Set<PoolFeature> FEATURES = DriverFeatures.LOCAL;

    private static final Logger LOG = LoggerFactory.getLogger(LabelledVolumes.class);

    protected final Catalog catalog;
    private final LabelledPool pool;

    protected LabelledVolumes(LabelledPool pool) {
        super(pool.mounts());
        this.pool = pool;
        this.catalog = pool.catalog();
    }

    /// Mounts the dataset or logical volume with this ID on an existing directory.
    protected abstract void attach(String id, Path point);

    /// Releases the host's resources for an unmounted dataset or logical volume, such as its active
    /// device, unless it is still in use.
    protected void detach(String id) {}

    /// Gives a staged volume the quota of the one that it replaces, as far as its files allow.
    protected abstract void copyQuota(VolumeName volume, VolumeName staged);

    @Override
    public Set<PoolFeature> features() {
        return FEATURES;
    }

    @Override
    public Map<String, List<String>> list(VolumeName.Kind kind) {
        return catalog.list(kind);
    }

    @Override
    public boolean exists(VolumeName volume) {
        return list(volume.kind()).containsKey(volume.name());
    }

    @Override
    public List<String> snapshots(VolumeName volume) {
        return list(volume.kind()).getOrDefault(volume.name(), List.of());
    }

    @Override
    public void clone(VolumeName from, String snapshot, VolumeName to) throws InterruptedException {
        catalog.clone(from, snapshot, to);
    }

    @Override
    public void rename(VolumeName from, VolumeName to) {
        PathLocks.run(
                path(from),
                () -> {
                    LabelledPool.unmount(path(from));
                    catalog.rename(from, to);
                });
    }

    @Override
    public void replace(VolumeName volume, VolumeName staged) {
        copyQuota(volume, staged);
        PathLocks.run(
                path(staged),
                () -> {
                    LabelledPool.unmount(path(staged));
                    whileUnmounted(
                            volume, () -> catalog.commit(volume, catalog.id(staged, CURRENT)));
                });
    }

    @Override
    public void delete(VolumeName volume) {
        PathLocks.run(
                path(volume),
                () -> {
                    LabelledPool.unmount(path(volume));
                    catalog.delete(volume);
                });
    }

    @Override
    public void snapshot(VolumeName volume, String name) {
        catalog.takeSnapshot(volume, name);
    }

    @Override
    public void renameSnapshot(VolumeName volume, String from, String to) {
        catalog.renameSnapshot(volume, from, to);
    }

    @Override
    public void deleteSnapshot(VolumeName volume, String name) {
        catalog.deleteSnapshot(volume, name);
    }

    @Override
    public OpenSnapshot openSnapshot(VolumeName volume, String name) {
        var id = catalog.cloneWorkingCopy(volume, name);
        try {
            var point = mountWorkingCopy(id);
            return new OpenSnapshot() {
                @Override
                public Path path() {
                    return point;
                }

                @Override
                public void close() {
                    release(id);
                }
            };
        } catch (RuntimeException e) {
            release(id);
            throw e;
        }
    }

    @Override
    public Path mount(VolumeName volume) {
        PathLocks.run(
                path(volume),
                () -> {
                    keepMounted(volume);
                    mountLocked(volume);
                });
        return path(volume);
    }

    private void mountLocked(VolumeName volume) {
        if (!isMounted(volume)) {
            mountAt(catalog.id(volume, CURRENT), path(volume));
        }
    }

    private void mountAt(String id, Path point) {
        MountPoints.create(point);
        attach(id, point);
        if (!MountPoints.isMounted(point)) {
            throw new ApiException(500, "The volume did not appear at " + point);
        }
    }

    @Override
    public void unmount(VolumeName volume) {
        PathLocks.run(
                path(volume),
                () -> {
                    if (isMounted(volume)) {
                        LabelledPool.unmount(path(volume));
                        detach(catalog.id(volume, CURRENT));
                    }
                });
    }

    @Override
    public void tidy() {
        try {
            for (var point : MountPoints.below(pool.workingCopies())) {
                if (!catalog.isWorkingCopy(String.valueOf(point.getFileName()))) {
                    LabelledPool.unmount(point);
                }
            }
            catalog.tidy();
        } catch (ApiException e) {
            LOG.warn("Cannot tidy up {}: {}", pool.mounts(), e.text());
        }
    }

    /// Mounts a new volume, and lets container users traverse its directory without listing it.
    protected final Path prepare(VolumeName volume) {
        try {
            return FileModes.set(mount(volume), "rwx--x--x");
        } catch (IOException e) {
            throw new ApiException(500, "Cannot set the mode of the volume: " + e.getMessage());
        }
    }

    /// Runs an action while a volume is not mounted on the host, and then mounts it again if it
    /// was.
    protected final void whileUnmounted(VolumeName volume, Runnable action) {
        PathLocks.run(
                path(volume),
                () -> {
                    var mounted = isMounted(volume);
                    LabelledPool.unmount(path(volume));
                    try {
                        action.run();
                    } finally {
                        if (mounted) {
                            mountLocked(volume);
                        }
                    }
                });
    }

    protected final Path mountWorkingCopy(String id) {
        var point = pool.workingCopies().resolve(id);
        mountAt(id, point);
        return point;
    }

    protected final void unmountWorkingCopy(String id) {
        LabelledPool.unmount(pool.workingCopies().resolve(id));
    }

    /// Unmounts a temporary dataset or logical volume and destroys it, unless it has been committed
    /// as a volume's storage. A busy one is left to [#tidy].
    protected final void release(String id) {
        try {
            unmountWorkingCopy(id);
        } catch (ApiException e) {
            LOG.debug("Cannot unmount the working copy {} yet: {}", id, e.text());
        }
        catalog.release(id);
    }
}
