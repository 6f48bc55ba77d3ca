package dev.pileus.model.instances.mover;

import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.StorageVolume;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.move.MoveMethod;
import dev.pileus.model.forecast.move.PlannedMove;

/// Brings a local volume to the target, under its own name.
///
/// @param original as it is listed on the source
/// @param fromSnapshots whether each refresh needs a new snapshot
record VolumeCarrier(
        MoveMark mark, PlannedMove.Volume planned, StorageVolume original, boolean fromSnapshots)
        implements Carrier {
    @Override
    public void copyAhead(StepContext context, int round) {
        if (planned.method() == MoveMethod.COPY_FIRST) {
            snapshot(context, String.valueOf(round));
            send(context, round > 1);
        }
    }

    @Override
    public void prepareStop(StepContext context) {
        if (planned.method() == MoveMethod.COPY_FIRST) {
            snapshot(context, "last");
        }
    }

    @Override
    public void copyRest(StepContext context) {
        var moving = new MovingVolume(context, mark, planned.volume());
        if (planned.method() == MoveMethod.ARCHIVE) {
            var calls = context.server().backups();
            moving.export()
                    .send(archive ->
                            calls.importVolume(original.project(), pool(), mark.to(), "", archive));
        } else {
            send(context, planned.method() == MoveMethod.COPY_FIRST);
        }
        moving.verify(original);
    }

    private void snapshot(StepContext context, String name) {
        if (fromSnapshots) {
            var snapshot = new NewVolumeSnapshot(mark.prefix() + name, "", InstanceSnapshot.NEVER);
            context.finish(
                    context.server().volumes().snapshot(pool(), original, snapshot),
                    MoveMark.LIMIT);
        }
    }

    private void send(StepContext context, boolean refresh) {
        var accepted = context.server().volumes().send(pool(), original, mark.to(), refresh);
        context.finishWithProgress(accepted, MoveMark.LIMIT);
    }

    private String pool() {
        return planned.volume().pool();
    }
}
