package dev.pileus.model.instances.move;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.MarkedStop;
import dev.pileus.model.change.power.MarkedStop.Purpose;
import dev.pileus.model.change.power.MarkedStop.Setback;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.change.power.ReadinessCheck;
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
        var setback =
                new MarkedStop(context, instance)
                        .stopFor(
                                found,
                                Purpose.of(Work.MOVE),
                                ShutdownLimit.beforeForce(found),
                                () -> move(context, false));
        if (setback.isPresent()) {
            throw failure(setback.get());
        }
        startOnTarget(context);
    }

    private RuntimeException failure(Setback setback) {
        var cause = setback.cause();
        return switch (setback.left()) {
            // Passes no cause on, since the move is not in doubt: it was never requested.
            case NOT_STOPPED ->
                    OperationWatch.mayHaveTakenEffect(cause)
                            ? new FailedException(advice("members.move.mayBeStopped", cause))
                            : cause;
            case KEPT_STOPPED -> failed("members.move.keptStopped", cause);
            case STARTED_AGAIN -> cause;
            case START_FAILED -> failed("members.move.leftStopped", cause);
            case START_UNKNOWN -> failed("members.move.mayBeStopped", cause);
        };
    }

    /// Starts the instance even if the user has cancelled, since it would otherwise stay stopped.
    public void startOnTarget(StepContext context) {
        try {
            new MarkedStop(context.uncancellable(), instance).start();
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

    private FailedException failed(String key, RuntimeException cause) {
        var failure = new FailedException(advice(key, cause));
        failure.initCause(cause);
        return failure;
    }

    private Phrase advice(String key, RuntimeException failure) {
        return Phrase.of(key, instance.title(), FailedException.wordsOf(failure));
    }

    public void move(StepContext context, boolean live) {
        var accepted =
                context.server()
                        .instances()
                        .move(instance.project(), instance.name(), target, live);
        context.finish(accepted, TIMEOUT);
    }
}
