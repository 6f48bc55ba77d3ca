package dev.pileus.model.internal.forecast.start;

import dev.pileus.model.internal.forecast.start.StartRisk.Cause;
import dev.pileus.model.internal.state.EvacuatedBackups;
import dev.pileus.model.store.ClusterImage;
import java.util.stream.Stream;

/// Finds the stored backups for which a restore fails, after it has stopped their instance. An
/// evacuation ignores them.
record RestoreBackupCheck(ClusterImage image) implements StartCheck {
    @Override
    public boolean coversCopy() {
        return true;
    }

    @Override
    public boolean concerns(Arrival arrival) {
        return EvacuatedBackups.exist(image, arrival.instance());
    }

    @Override
    public Stream<Cause> check(Arrival arrival) {
        return image.member(arrival.target()).stream()
                .filter(one -> one.condition().inMaintenance() && arrival.moves())
                .map(_ -> Cause.certain(Hazard.BACKUPS, "").duringCopy());
    }
}
