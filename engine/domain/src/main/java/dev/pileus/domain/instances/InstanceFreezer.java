package dev.pileus.domain.instances;

import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.domain.transfer.Freezer;

/// Freezes an instance, if it runs, so that a copy of its files holds one moment. A temporary
/// marker volume tells `InstanceRecovery` to resume it if the daemon dies meanwhile. The caller
/// holds the instance's lock.
public record InstanceFreezer(Containers containers, StoredInstance instance, PoolVolume volume)
        implements Freezer {

    @Override
    public void whileFrozen(Reading reading) throws InterruptedException {
        if (containers.power(instance.handle()) != PowerState.RUNNING) {
            reading.run();
            return;
        }
        var marker = volume.temporary(VolumeName.Purpose.SNAPSHOT, instance.id());
        marker.create(VolumeSettings.DEFAULT);
        try {
            containers.freeze(instance.handle());
            reading.run();
        } finally {
            if (containers.power(instance.handle()).isUp()) {
                containers.unfreeze(instance.handle());
            }
            marker.delete();
        }
    }
}
