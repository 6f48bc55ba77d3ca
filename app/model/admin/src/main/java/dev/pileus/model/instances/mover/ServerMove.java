package dev.pileus.model.instances.mover;

import dev.pileus.model.change.StepContext;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.move.MoveMethod;
import dev.pileus.model.forecast.move.PlannedMove;
import java.time.Duration;
import java.util.Optional;

/// Has the server move an instance with its record: live, by a handover of shared storage, by a
/// copy after the stop, or by a copy before it.
final class ServerMove implements Carrier {
    private final PlannedMove.Part part;
    private final String target;
    private Optional<Duration> downtime = Optional.empty();

    ServerMove(PlannedMove.Part part, String target) {
        this.part = part;
        this.target = target;
    }

    /// Returns whether the server takes the instance while it runs.
    static boolean needsNoStop(PlannedMove.Part part) {
        return part.method() == MoveMethod.LIVE
                || (part.method() == MoveMethod.COPY_FIRST && !part.isReplaced());
    }

    @Override
    public void switchOver(StepContext context) {
        var key = part.instance();
        var calls = context.server().instances();
        var accepted =
                part.method() == MoveMethod.COPY_FIRST
                        ? calls.moveWithRestart(key.project(), key.name(), target)
                        : calls.move(
                                key.project(),
                                key.name(),
                                target,
                                part.method() == MoveMethod.LIVE);
        downtime =
                context.finishWithProgress(accepted, MoveMark.LIMIT)
                        .map(operation -> operation.metadata().get("downtime_ms"))
                        .map(millis -> Duration.ofMillis(millis.asLong(0)));
    }

    /// Returns the downtime of a restart that the server has made and measured.
    Optional<Duration> downtime() {
        return downtime;
    }
}
