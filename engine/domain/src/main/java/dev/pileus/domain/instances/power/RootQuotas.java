package dev.pileus.domain.instances.power;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.InstanceVolumes;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeDriver;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies a changed `size` of root disks to their volumes. It remembers what it has applied, so
/// that most starts and updates need no call to the storage driver. Callers hold the instance's
/// lock.
final class RootQuotas {
    private static final Logger LOG = LoggerFactory.getLogger(RootQuotas.class);

    /// The placeholder for a root disk size that an earlier run of the daemon may or may not have
    /// applied.
    private static final String UNCERTAIN = "?";

    private final InstanceVolumes volumes;

    /// The size last applied to each root disk that has one, by the instance's row ID.
    private final Map<Long, String> applied = new ConcurrentHashMap<>();

    RootQuotas(InstanceVolumes volumes) {
        this.volumes = volumes;
    }

    /// Records, before an instance update, that its root disk has a `size`, so that the removal of
    /// that key is detected and applied.
    void adopt(StoredInstance instance) {
        if (!InstanceVolumes.rootSize(instance.expandedDevices()).isEmpty()) {
            applied.putIfAbsent(instance.id(), UNCERTAIN);
        }
    }

    /// Resizes the volume if the root disk's size has changed. Without a size it gets the pool's
    /// default.
    ///
    /// @throws ApiException if the driver cannot apply the size
    void apply(StoredInstance instance) {
        var size = InstanceVolumes.rootSize(instance.expandedDevices());
        if (instance.whole() && !size.equals(applied.getOrDefault(instance.id(), ""))) {
            // Removes a start's marker first, or recovery would bring the old size back.
            volumes.restoreQuota(instance);
            volumes.of(instance).resize(volumes.settings(instance).size());
            applied.compute(instance.id(), (_, _) -> size.isEmpty() ? null : size);
        }
    }

    /// Starts an instance with a margin on the quota of a full root disk, since templates and LXC
    /// create files in it. The margin is added to the quota, so restarts cannot make it grow. A
    /// marker volume keeps the quota for `InstanceRecovery`, in case the daemon dies meanwhile.
    void withRoom(StoredInstance instance, Runnable start) {
        var volume = volumes.of(instance);
        long used = volume.countedUsage();
        long quota = used == 0 ? 0 : volume.usage(VolumeDriver.CURRENT).total();
        if (quota == 0 || PoolVolume.withMargin(used) < quota) {
            start.run();
            return;
        }
        try {
            volume.temporary(VolumeName.Purpose.QUOTA, instance.id())
                    .create(new VolumeSettings(quota, ""));
            volume.resize(PoolVolume.withMargin(quota));
            start.run();
        } finally {
            restore(instance);
        }
    }

    /// Takes the margin away. A failure does not hide the start's outcome, since recovery retries.
    private void restore(StoredInstance instance) {
        try {
            volumes.restoreQuota(instance);
        } catch (ApiException e) {
            LOG.warn("The root disk of {} keeps a margin for now: {}", instance.url(), e.text());
        }
    }

    /// Applies a root disk size that was changed by a profile update or snapshot restore. A failure
    /// is only logged and does not prevent the start.
    void applyBeforeStart(StoredInstance instance) {
        try {
            volumes.restoreQuota(instance);
            apply(instance);
        } catch (ApiException e) {
            LOG.warn("The root disk of {} keeps its size: {}", instance.url(), e.text());
        }
    }
}
