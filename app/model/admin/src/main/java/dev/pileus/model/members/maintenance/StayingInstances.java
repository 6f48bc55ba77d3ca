package dev.pileus.model.members.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.power.MarkedStop;
import dev.pileus.model.change.power.MarkedStop.Purpose;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.instances.mover.InstanceWork;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Shuts down the instances that stay on an evacuated member, which the server would stop by force
/// after 30 seconds. Each is left as the server leaves it, so that any client's restore starts it.
final class StayingInstances {
    private static final int AT_ONCE = 8;

    private final StepContext context;
    private final EvacuationForecast forecast;
    private final InstanceWork work;
    private final Queue<InstanceKey> stopped = new ConcurrentLinkedQueue<>();
    private final Queue<Phrase> failures = new ConcurrentLinkedQueue<>();

    StayingInstances(StepContext context, EvacuationForecast forecast) {
        this.context = context;
        this.forecast = forecast;
        work = new InstanceWork(context.uncancellable());
    }

    /// Blocks until all have stopped.
    ///
    /// @throws FailedException if one does not stop, after the others were started again
    void stop() throws InterruptedException {
        if (context.isStopped()) {
            throw new FailedException(Phrase.of("plan.stopped"));
        }
        ParallelReads.forEach(forecast.stops(), AT_ONCE, limit -> stop(limit.instance()));
        if (!failures.isEmpty()) {
            startAgain();
            throw new FailedException(new Phrase.Joined(" ", List.copyOf(failures)));
        }
    }

    private void stop(InstanceKey key) {
        try {
            var found = work.read(key);
            if (!found.isUp() || found.ephemeral() || !found.location().equals(forecast.member())) {
                return;
            }
            stopped.add(key);
            var limit = ShutdownLimit.forMove(found);
            Runnable keepAsRunning =
                    () ->
                            work.set(
                                    key,
                                    _ -> Map.of(Instance.LAST_POWER, "RUNNING", PauseMark.KEY, ""));
            var setback =
                    new MarkedStop(context, key)
                            .stopFor(found, Purpose.of(Work.MOVE), limit, keepAsRunning);
            if (setback.isPresent()) {
                if (setback.get().cause() instanceof InstanceStop.SlowShutdownException) {
                    InstanceStop.awaitLate(context, limit);
                }
                failures.add(ErrorTexts.of(setback.get().cause()));
            }
        } catch (ClientException | FailedException failure) {
            failures.add(ErrorTexts.of(failure));
        }
    }

    /// Starts those that were shut down here, after the evacuation has failed.
    void startAgain() {
        DisplacedInstances.startAgain(context.server(), List.copyOf(stopped));
    }
}
