package dev.pileus.model.instances.move;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.change.power.StopMarks;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The requests that move one instance to another member. They throw as a task does.
public record Relocation(InstanceKey instance, String target) {

    private static final Duration TIMEOUT = Duration.ofHours(6);

    /// Stops, moves and starts the instance. It is started again if the move fails, but not while
    /// the move may still be running: a start can abort it.
    public void moveWithRestart(StepContext context) {
        var found = read(context);
        if (found.ephemeral()) {
            // It has become so since the plan, and the stop would delete it.
            throw new FailedException(Phrase.of("members.move.ephemeral", instance.title()));
        }
        // A mark would blame this move for a stop that has happened since the plan.
        if (found.isUp()) {
            StopMarks.set(context, found, Work.MOVE);
        }
        try {
            InstanceStop.shutDown(context, ShutdownLimit.beforeForce(found));
        } catch (ClientException | FailedException failure) {
            StopMarks.end(context.server(), instance);
            // Passes no cause on, since the move is not in doubt: it was never requested.
            throw OperationWatch.mayHaveTakenEffect(failure)
                    ? new FailedException(advice("members.move.mayBeStopped", failure))
                    : failure;
        }
        try {
            move(context, false);
        } catch (ClientException | FailedException failure) {
            throw OperationWatch.mayHaveTakenEffect(failure)
                    ? failed("members.move.keptStopped", failure)
                    : startedAgain(context, failure);
        }
        startOnTarget(context);
    }

    public void startOnTarget(StepContext context) {
        try {
            start(context);
        } catch (ClientException | FailedException failure) {
            var key =
                    OperationWatch.mayHaveTakenEffect(failure)
                            ? "members.move.startUnknown"
                            : "members.move.notStarted";
            throw new FailedException(
                    Phrase.of(key, instance.title(), target), FailedException.wordsOf(failure));
        }
    }

    /// Waits until the moved instance runs and has passed its readiness command, if it has one.
    public void awaitReady(StepContext context) {
        BooleanSupplier stopped =
                () -> context.isStopped() || Thread.currentThread().isInterrupted();
        var failure =
                ReadinessCheck.of(read(context), ReadinessCheck.LIMIT)
                        .flatMap(check ->
                                check.await(context.server(), instance, stopped).failure());
        if (failure.isEmpty() && !read(context).isRunning()) {
            failure = Optional.of(Phrase.of("readback.leftStopped", instance.title()));
        }
        if (failure.isPresent()) {
            throw new FailedException(
                    Phrase.of("replicas.unready", instance.title(), failure.get()));
        }
    }

    private Instance read(StepContext context) {
        return context.server().instances().get(instance.project(), instance.name()).value();
    }

    /// Starts the instance even if the user has cancelled, since it would otherwise stay stopped.
    private void start(StepContext context) {
        try {
            requestStart(context.uncancellable());
        } finally {
            StopMarks.end(context.server(), instance);
        }
    }

    private FailedException failed(String key, RuntimeException cause) {
        var failure = new FailedException(advice(key, cause));
        failure.initCause(cause);
        return failure;
    }

    private Phrase advice(String key, RuntimeException failure) {
        return Phrase.of(key, instance.title(), FailedException.wordsOf(failure));
    }

    /// Starts the instance on its source after a failed move and returns the exception to throw,
    /// which also reports a failed start.
    private RuntimeException startedAgain(StepContext context, RuntimeException failure) {
        try {
            start(context);
            return failure;
        } catch (ClientException | FailedException stopped) {
            var key =
                    OperationWatch.mayHaveTakenEffect(stopped)
                            ? "members.move.mayBeStopped"
                            : "members.move.leftStopped";
            var leftStopped = failed(key, failure);
            leftStopped.addSuppressed(stopped);
            return leftStopped;
        }
    }

    public void move(StepContext context, boolean live) {
        var accepted =
                context.server()
                        .instances()
                        .move(instance.project(), instance.name(), target, live);
        context.finish(accepted, TIMEOUT);
    }

    private void requestStart(StepContext context) {
        var change = new InstanceStateChange("start", 0, false, false);
        var accepted =
                context.server().instances().change(instance.project(), instance.name(), change);
        context.finish(accepted, TIMEOUT);
    }
}
