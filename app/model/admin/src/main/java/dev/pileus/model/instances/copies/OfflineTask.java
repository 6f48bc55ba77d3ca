package dev.pileus.model.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.expected.ExpectedInstance;
import dev.pileus.model.change.power.MarkedStop;
import dev.pileus.model.change.power.MarkedStop.Setback;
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
            new MarkedStop(context, instance).start();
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
            var setback =
                    new MarkedStop(context, instance)
                            .stopFor(
                                    now,
                                    operation.purpose(),
                                    ShutdownLimit.forDiskWork(now),
                                    () -> operate(context));
            if (setback.isPresent()) {
                throw failure(setback.get());
            }
            return;
        }
        try {
            operate(context);
        } catch (ClientException | FailedException failure) {
            throw OperationWatch.mayHaveTakenEffect(failure)
                    ? failed("copies.unknown", failure)
                    : failure;
        }
    }

    private void operate(StepContext context) {
        if (context.isStopped()) {
            throw new FailedException(Phrase.of("plan.stopped"));
        }
        context.finishWithProgress(operation.begin(context.server(), instance), TIMEOUT);
    }

    /// Returns the failure for an instance that no longer is what the plan has shown.
    static FailedException changed(Instance now) {
        return new FailedException(Phrase.of("copies.changed", now.name()));
    }

    private FailedException failure(Setback setback) {
        var key =
                switch (setback.left()) {
                    case NOT_STOPPED -> "copies.notStopped";
                    case KEPT_STOPPED -> "copies.unknown.stopped";
                    case STARTED_AGAIN -> "copies.startedAgain";
                    case START_FAILED, START_UNKNOWN -> "copies.leftStopped";
                };
        return failed(key, setback.cause());
    }

    private FailedException failed(String key, RuntimeException cause) {
        var failure =
                new FailedException(
                        Phrase.of(key, instance.title()), FailedException.wordsOf(cause));
        failure.initCause(cause);
        return failure;
    }

    @Override
    public List<Postcondition> postconditions() {
        return operation.postconditions(instance);
    }
}
