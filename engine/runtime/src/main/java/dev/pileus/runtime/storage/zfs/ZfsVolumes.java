package dev.pileus.runtime.storage.zfs;

import static dev.pileus.runtime.storage.zfs.Zfs.ZFS;

import dev.pileus.api.ApiException;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.labels.LabelledPool;
import dev.pileus.runtime.storage.labels.LabelledVolumes;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The volumes of a ZFS pool. A quota is the property `refquota`, so snapshots do not count.
///
/// ZFS lets a full volume exceed its quota a little, but refuses a quota below the present use. The
/// wanted size is therefore kept in the user property `pileus:size` until the files fit.
final class ZfsVolumes extends LabelledVolumes {
    private static final Logger LOG = LoggerFactory.getLogger(ZfsVolumes.class);
    private static final String QUOTA = "refquota";
    private static final String USED = "referenced";
    private static final String WANTED = "pileus:size";
    private static final String FIGURES = String.join(",", USED, QUOTA, WANTED);

    /// The bytes added to a dataset's present size when that becomes its quota, to allow for writes
    /// in between.
    private static final long MARGIN = 1 << 20;

    private final ZfsStore store;
    private final boolean cloneCopies;

    /// Creates the volume driver of one ZFS pool without accessing the host.
    ///
    /// @param cloneCopies whether copies of instances and custom volumes share blocks with their
    ///   origin
    ZfsVolumes(LabelledPool pool, ZfsStore store, boolean cloneCopies) {
        super(pool);
        this.store = store;
        this.cloneCopies = cloneCopies;
    }

    @Override
    public String location(VolumeName volume, String snapshot) {
        return store.name(catalog.id(volume, snapshot));
    }

    @Override
    public void create(VolumeName volume, VolumeSettings settings) {
        catalog.create(volume, settings.size());
        prepare(volume);
    }

    @Override
    public void clone(VolumeName from, String snapshot, VolumeName to) throws InterruptedException {
        if (cloneCopies || from.kind() == VolumeName.Kind.IMAGE) {
            super.clone(from, snapshot, to);
        } else {
            create(to, VolumeSettings.DEFAULT);
            copy(from, snapshot, to, CURRENT);
        }
    }

    @Override
    protected void attach(String id, Path point) {
        var dataset = store.name(id);
        Zfs.set(dataset, "mountpoint", point);
        if (!MountPoints.isMounted(point)) {
            Zfs.runWhenIdle(ZFS, Zfs.PATIENCE, "mount", dataset);
        }
    }

    @Override
    public boolean hasSoftQuotas() {
        return true;
    }

    @Override
    public void resize(VolumeName volume, long bytes) {
        var dataset = dataset(volume, CURRENT);
        synchronized (store) {
            Zfs.set(dataset, WANTED, bytes);
            limit(dataset, bytes);
        }
    }

    /// Sets a dataset's `refquota`. If its files exceed that size, sets the quota just above the
    /// present use, which stops further growth.
    private static void limit(String dataset, long bytes) {
        try {
            Zfs.set(dataset, QUOTA, bytes == 0 ? "none" : bytes);
        } catch (ApiException e) {
            if (!e.text().contains("less than current used")) {
                throw e;
            }
            Zfs.set(dataset, QUOTA, Zfs.get(dataset, USED).number(USED) + MARGIN);
        }
    }

    /// Completes deferred deletions, and lowers the quotas that had to stay above the wanted size
    /// because the files did not fit.
    @Override
    public void tidy() {
        super.tidy();
        try {
            synchronized (store) {
                for (var dataset : Zfs.tree(store.parent(), FIGURES)) {
                    var wanted = dataset.number(WANTED);
                    var quota = dataset.number(QUOTA);
                    if (wanted > 0
                            && quota != wanted
                            && (quota < wanted || quota > dataset.number(USED) + MARGIN)) {
                        limit(dataset.name(), wanted);
                    }
                }
            }
        } catch (ApiException e) {
            LOG.warn("Cannot adjust the quotas in {}: {}", store.parent(), e.text());
        }
    }

    @Override
    protected void copyQuota(VolumeName volume, VolumeName staged) {
        resize(staged, usage(volume, CURRENT).total());
    }

    @Override
    public Usage usage(VolumeName volume, String snapshot) {
        var dataset = Zfs.get(dataset(volume, snapshot), FIGURES);
        return new Usage(
                dataset.number(USED),
                dataset.number(dataset.get(WANTED).isEmpty() ? QUOTA : WANTED));
    }

    private String dataset(VolumeName volume, String snapshot) {
        return store.name(catalog.id(volume, snapshot));
    }
}
