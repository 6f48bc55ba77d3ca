package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.client.ClientException;
import dev.pileus.model.archives.twins.AutostartHold;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.change.power.StopMarks;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import java.time.Duration;

/// Stops and starts the two instances of a move. While neither runs, the one that should be started
/// after a crash has the mark of the stop. Methods block.
record TransferPower(
        StepContext source, InstanceKey original, StepContext target, InstanceKey copy) {
    private static final Duration START_TIMEOUT = Duration.ofHours(6);

    void markOriginal(Instance now) {
        StopMarks.set(source, now, Work.TRANSFER);
    }

    void stopOriginal(Instance now) {
        InstanceStop.shutDown(source, ShutdownLimit.forDiskWork(now));
    }

    void startOriginal() {
        start(source, original);
    }

    /// Passes the mark to the verified copy, and starts that.
    void startCopy() {
        StopMarks.set(
                target,
                target.server().instances().get(copy.project(), copy.name()).value(),
                Work.TRANSFER);
        StopMarks.remove(source.server(), original);
        try {
            start(target, copy);
        } finally {
            StopMarks.remove(target.server(), copy);
        }
    }

    /// Ends the original's mark after an attempt to put it back into service.
    void endMark() {
        StopMarks.end(source.server(), original);
    }

    /// Removes the original's mark when the user has to choose which instance runs.
    void removeMark() {
        StopMarks.remove(source.server(), original);
    }

    /// Returns whether the copy is known to be stopped and held; both have the same addresses.
    boolean stopCopy() {
        try {
            var now = InstanceReading.find(target.server(), copy);
            if (now.isPresent() && !now.get().isStopped()) {
                // A guest that is still booting ignores the request to shut down.
                InstanceStop.force(target, copy);
            }
            now.ifPresent(_ -> AutostartHold.apply(target, copy, AutostartHold::held));
            return true;
        } catch (ClientException | FailedException unknown) {
            return false;
        }
    }

    private static void start(StepContext context, InstanceKey key) {
        var start = new InstanceStateChange("start", 0, false, false);
        context.finish(
                context.server().instances().change(key.project(), key.name(), start),
                START_TIMEOUT);
    }
}
