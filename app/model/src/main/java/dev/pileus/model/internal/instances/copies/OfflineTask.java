package dev.pileus.model.internal.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.OperationWaiter;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.StepPlan.Task;
import dev.pileus.model.internal.backup.pause.StopMarks;
import dev.pileus.model.internal.expected.ExpectedInstance;
import dev.pileus.model.internal.exports.ProgressTask;
import dev.pileus.model.internal.power.InstanceStop;
import dev.pileus.model.internal.readback.Expecting;
import dev.pileus.model.internal.readback.Postcondition;
import dev.pileus.model.internal.state.ShutdownLimit;
import dev.pileus.model.internal.state.ShutdownLimit.Stopping;
import dev.pileus.model.internal.steps.OperationWatch;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;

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
        implements ProgressTask, Expecting, Stopping {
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
        public void run(ServerApi server) {
            start(server, instance);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(ExpectedInstance.running(instance, true));
        }
    }

    @Override
    public void run(ServerApi server, DoubleConsumer share) {
        var now = server.instances().get(instance.project(), instance.name()).value();
        boolean stops = power != Power.IRRELEVANT && now.isUp();
        if (!now.createdAt().equals(createdAt)
                || (stops && (power == Power.IS_STOPPED || now.ephemeral()))) {
            throw changed(now);
        }
        operation.check(server, now);
        if (stops) {
            stop(server, now);
        }
        try {
            if (Task.isStopped()) {
                throw new FailedException(Phrase.of("plan.stopped"));
            }
            var accepted = operation.begin(server, instance);
            OperationWaiter.finish(server, accepted, TIMEOUT, share);
        } catch (ClientException | FailedException failure) {
            // A start during a move would write to the disk that the server is about to delete.
            if (OperationWatch.mayHaveTakenEffect(failure)) {
                throw failed(stops ? "copies.unknown.stopped" : "copies.unknown", failure);
            }
            throw stops ? startAgain(server, failure) : failure;
        }
    }

    /// Returns the failure for an instance that no longer is what the plan has shown.
    static FailedException changed(Instance now) {
        return new FailedException(Phrase.of("copies.changed", now.name()));
    }

    private void stop(ServerApi server, Instance now) {
        operation.mark(server, now);
        try {
            InstanceStop.shutDown(server, ShutdownLimit.forDiskWork(now));
        } catch (ClientException | FailedException failure) {
            StopMarks.end(server, instance);
            throw failed("copies.notStopped", failure);
        }
    }

    /// Starts the instance even if the user has cancelled, and returns the exception to throw.
    private RuntimeException startAgain(ServerApi server, RuntimeException failure) {
        try {
            ScopedValue.where(STOPPED, () -> false).run(() -> start(server, instance));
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

    private static void start(ServerApi server, InstanceKey instance) {
        var change = new InstanceStateChange("start", 0, false, false);
        try {
            OperationWaiter.finish(
                    server,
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
