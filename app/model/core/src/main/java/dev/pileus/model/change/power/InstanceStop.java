package dev.pileus.model.change.power;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.StatusCode;
import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// Stops an instance; no other class of the console sends that request. Methods throw as a [Task]
/// does.
public final class InstanceStop {
    /// How long the server's operation may take besides the guest's shutdown, as to flush a disk.
    private static final Duration SERVER_TIMEOUT = Duration.ofHours(6);

    /// Allows for a server whose clock runs faster than this computer's.
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(1);

    private InstanceStop() {}

    /// Shuts an instance down and waits for that. Uses force at once if the plan has said so.
    /// Otherwise uses it only if the limit allows it and has run out, and reports that as a
    /// difference.
    public static void shutDown(StepContext context, ShutdownLimit limit) {
        var server = context.server();
        var key = limit.instance();
        if (limit.isImmediate() || context.forcedStops().isPlanned(key)) {
            force(context, key);
            context.readBack().note(Phrase.of("pause.forced.atOnce", key.title()));
            return;
        }
        var end = Deadline.in(limit.duration().minus(CLOCK_TOLERANCE));
        try {
            context.finish(requestShutdown(server, limit), SERVER_TIMEOUT.plus(limit.duration()));
        } catch (ClientException | FailedException failure) {
            // An early failure, as of a busy instance, does not mean that the guest is too slow.
            if (!end.passed()
                    || context.isStopped()
                    || OperationWatch.mayHaveTakenEffect(failure)) {
                throw failure;
            }
            if (hasStopped(server, key)) {
                return;
            }
            if (!limit.forces()) {
                throw new SlowShutdownException(limit);
            }
            forceAfterLimit(context, limit);
        }
    }

    /// Resumes a paused instance, which could not see the signal to shut down.
    public static void resumeIfPaused(StepContext context, Instance found) {
        if (found.statusCode() == StatusCode.FROZEN) {
            var resume = new InstanceStateChange("unfreeze", 0, false, false);
            context.finish(
                    context.server().instances().change(found.project(), found.name(), resume),
                    SERVER_TIMEOUT);
        }
    }

    /// Goes on if the request fails but the instance is down, which would otherwise stay stopped.
    /// That is a difference too, since nothing tells whether the guest has finished its shutdown.
    private static void forceAfterLimit(StepContext context, ShutdownLimit limit) {
        try {
            force(context, limit.instance());
        } catch (ClientException | FailedException failure) {
            if (OperationWatch.mayHaveTakenEffect(failure)
                    || !hasStopped(context.server(), limit.instance())) {
                throw failure;
            }
        }
        var finding = ResultFinding.differs(forced(limit), Phrase.of("pause.forced.advice"));
        context.readBack()
                .found(finding.about(limit.instance().project(), limit.instance().name()));
    }

    /// Waits as long again for a shutdown that has outlasted its limit, so that the caller can
    /// start the instance again. Returns whether it has stopped; if not, the plan can offer force.
    public static boolean awaitLate(StepContext context, ShutdownLimit limit) {
        BooleanSupplier stopped = () -> hasStopped(context.server(), limit.instance());
        Retry.every(Duration.ofSeconds(1))
                .within(limit.duration())
                .until(() -> context.isStopped() || stopped.getAsBoolean());
        if (stopped.getAsBoolean()) {
            return true;
        }
        if (!context.isStopped()) {
            context.forcedStops().ignoredShutdown(limit.instance());
        }
        return false;
    }

    /// Stops an instance at once and waits for that.
    public static void force(StepContext context, InstanceKey key) {
        context.finish(requestForce(context.server(), key), SERVER_TIMEOUT);
    }

    /// Begins a shutdown, for a caller that follows the operation itself.
    public static Accepted requestShutdown(ServerApi server, ShutdownLimit limit) {
        return request(server, limit.instance(), limit.seconds(), false);
    }

    /// Begins a stop by force, for a caller that follows the operation itself.
    public static Accepted requestForce(ServerApi server, InstanceKey key) {
        return request(server, key, 0, true);
    }

    private static Accepted request(ServerApi server, InstanceKey key, int seconds, boolean force) {
        var change = new InstanceStateChange("stop", seconds, force, false);
        return server.instances().change(key.project(), key.name(), change);
    }

    private static Phrase forced(ShutdownLimit limit) {
        return Phrase.of("pause.forced", limit.instance().title(), limit.seconds());
    }

    private static boolean hasStopped(ServerApi server, InstanceKey key) {
        return Reads.attempt(() -> server.instances().get(key.project(), key.name()).value())
                .filter(instance -> instance.statusCode() == StatusCode.STOPPED)
                .isPresent();
    }

    /// Thrown for an instance that still runs at the end of its limit, and was not forced.
    public static final class SlowShutdownException extends FailedException {
        private static final long serialVersionUID = 1L;

        SlowShutdownException(ShutdownLimit limit) {
            super(Phrase.of("pause.slow", limit.instance().title(), limit.seconds()));
        }
    }
}
