package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.options.VolumeSizes;
import dev.pileus.domain.storage.Inventory;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.storage.PoolFeature;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeCopier;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeName.Purpose;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.domain.transfer.Freezer;
import java.util.List;
import java.util.function.Function;

/// Finds custom volumes in this member's pools. Safe for use by many threads.
public final class CustomVolumes {
    private final LocalPools pools;
    private final VolumeCopier copier;
    private final Function<StoredVolume, Freezer> freezers;

    public CustomVolumes(
            LocalPools pools, VolumeCopier copier, Function<StoredVolume, Freezer> freezers) {
        this.pools = pools;
        this.copier = copier;
        this.freezers = freezers;
    }

    VolumeCopier copier() {
        return copier;
    }

    /// Returns the freezer of the instances that use a custom volume.
    public Freezer freezer(StoredVolume volume) {
        return freezers.apply(volume);
    }

    /// Returns the volume that holds a custom volume's files.
    ///
    /// @throws ApiException if the pool is not on this member
    public PoolVolume of(StoredVolume volume) {
        return pools.volume(volume.pool(), VolumeName.custom(volume.project(), volume.name()));
    }

    /// Returns the volume that holds a custom volume's files, after completing an interrupted
    /// restore or refresh. The caller holds the custom volume's lock.
    public PoolVolume whole(StoredVolume volume) {
        var files = of(volume);
        Interrupts.run("The restore", () -> files.replaceWith(restored(volume)));
        return files;
    }

    /// Returns the temporary volume for a copy of another volume or of a snapshot, which later
    /// takes the volume's place.
    PoolVolume incoming(StoredVolume volume) {
        return of(volume).temporary(Purpose.INCOMING, volume.id());
    }

    /// Returns the temporary volume that holds a completely copied snapshot during a restore.
    PoolVolume restored(StoredVolume volume) {
        return of(volume).temporary(Purpose.RESTORED, volume.id());
    }

    /// Returns the settings with which a volume is created in its pool.
    VolumeSettings settings(StoredVolume volume) {
        var size = volume.config().getOrDefault("size", "");
        var limited = !size.isEmpty() && of(volume).has(PoolFeature.QUOTAS);
        return new VolumeSettings(limited ? VolumeSizes.bytes(size) : 0, "");
    }

    /// Lists the custom volumes in the named pools.
    Inventory inventory(List<String> names) {
        return pools.inventory(names, VolumeName.Kind.CUSTOM);
    }
}
