package dev.pileus.model.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.power.StopMarks;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.cluster.state.ShutdownLimit.Stopping;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Checks, shuts the instance down if planned, and runs an operation on its disk. These are one
/// task, so that a retry checks again. The instance is never stopped by force.
///
/// @param createdAt tells the planned instance from a later one of the same name
/// @param shutdown present if the plan stops the instance
record OfflineTask(
        InstanceKey instance,
        Instant createdAt,
        Power power,
        Optional<ShutdownLimit> shutdown,
        DiskOperation operation)
        implements Task, Expecting, Stopping {
    private static final Duration TIMEOUT = Duration.ofHours(6);

    static OfflineTask of(Instance found, Power power, DiskOperation operation) {
        var shutdown =
                Optional.of(ShutdownLimit.forDiskWork(found)).filter(_ -> power == Power.WILL_STOP);
        return new OfflineTask(
                InstanceKey.of(found), found.createdAt(), power, shutdown, operation);
    }

    /// What the plan has said about the instance's state.
    enum Power {
        IRRELEVANT,
        IS_STOPPED,
        WILL_STOP
    }

    /// Starts an instance.
    record Start(InstanceKey instance) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            start(context, instance);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(ExpectedInstance.running(instance, true));
        }
    }

    @Override
    public void run(StepContext context) {
        var server = context.server();
        var now = server.instances().get(instance.project(), instance.name()).value();
        boolean stops = power != Power.IRRELEVANT && now.isUp();
        if (!now.createdAt().equals(createdAt)
                || (stops && (power == Power.IS_STOPPED || now.ephemeral()))) {
            throw changed(now);
        }
        operation.check(server, now);
        if (stops) {
            stop(context, now);
        }
        try {
            if (context.isStopped()) {
                throw new FailedException(Phrase.of("plan.stopped"));
            }
            var accepted = operation.begin(server, instance);
            context.finishWithProgress(accepted, TIMEOUT);
        } catch (ClientException | FailedException failure) {
            // A start during a move would write to the disk that the server is about to delete.
            if (OperationWatch.mayHaveTakenEffect(failure)) {
                throw failed(stops ? "copies.unknown.stopped" : "copies.unknown", failure);
            }
            throw stops ? startAgain(context, failure) : failure;
        }
    }

    /// Returns the failure for an instance that no longer is what the plan has shown.
    static FailedException changed(Instance now) {
        return new FailedException(Phrase.of("copies.changed", now.name()));
    }

    private void stop(StepContext context, Instance now) {
        operation.mark(context, now);
        try {
            InstanceStop.shutDown(context, ShutdownLimit.forDiskWork(now));
        } catch (ClientException | FailedException failure) {
            StopMarks.end(context.server(), instance);
            throw failed("copies.notStopped", failure);
        }
    }

    /// Starts the instance even if the user has cancelled, and returns the exception to throw.
    private RuntimeException startAgain(StepContext context, RuntimeException failure) {
        try {
            start(context.uncancellable(), instance);
            return failed("copies.startedAgain", failure);
        } catch (ClientException | FailedException stopped) {
            failure.addSuppressed(stopped);
            return failed("copies.leftStopped", failure);
        }
    }

    private FailedException failed(String key, RuntimeException cause) {
        var failure =
                new FailedException(
                        Phrase.of(key, instance.title()), FailedException.wordsOf(cause));
        failure.initCause(cause);
        return failure;
    }

    private static void start(StepContext context, InstanceKey instance) {
        var server = context.server();
        var change = new InstanceStateChange("start", 0, false, false);
        try {
            context.finish(
                    server.instances().change(instance.project(), instance.name(), change),
                    TIMEOUT);
        } finally {
            StopMarks.end(server, instance);
        }
    }

    @Override
    public List<Postcondition> postconditions() {
        return operation.postconditions(instance);
    }
}
