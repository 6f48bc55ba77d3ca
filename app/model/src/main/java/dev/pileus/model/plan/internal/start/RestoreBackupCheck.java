package dev.pileus.model.plan.internal.start;

import dev.pileus.model.plan.internal.start.StartRisk.Cause;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.internal.EvacuatedBackups;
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
                .map(_ -> Cause.certain("plan.start.backups", "").duringCopy());
    }
}
