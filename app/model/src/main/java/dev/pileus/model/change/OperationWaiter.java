package dev.pileus.model.change;

import dev.pileus.api.Operation;
import dev.pileus.base.internal.Deadline;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.StepPlan.Task;
import dev.pileus.model.internal.readback.LostAnswers;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.function.DoubleConsumer;

/// Waits for the background operations that the steps of a plan start.
public final class OperationWaiter {
    /// How long to wait for an operation between two checks for cancellation.
    private static final Duration SLICE = Duration.ofSeconds(3);

    private OperationWaiter() {}

    /// Waits for a background operation, and tries to cancel it if the user cancels the plan.
    ///
    /// @return the finished operation; empty if the request completed synchronously
    /// @throws FailedException if the operation fails, is cancelled, outlasts `limit`, or is no
    ///   longer known to the server
    public static Optional<Operation> finish(ServerApi server, Accepted accepted, Duration limit) {
        return finish(server, accepted, limit, _ -> {});
    }

    /// Waits for a background operation, tries to cancel it if the user cancels the plan, and
    /// passes the progress that the server reports (0 to 1) to `share`.
    public static Optional<Operation> finish(
            ServerApi server, Accepted accepted, Duration limit, DoubleConsumer share) {
        if (!(accepted instanceof Accepted.Running(var operation))) {
            return Optional.empty();
        }
        var end = Deadline.in(limit);
        var tried = false;
        var cancelled = false;
        var outcome = server.operations().await(operation, SLICE);
        while (outcome instanceof OperationOutcome.StillRunning(var now) && !end.passed()) {
            tell(now, share);
            if (!tried && Task.isStopped()) {
                tried = true;
                cancelled = isCancelled(server, operation);
            }
            outcome = server.operations().await(operation, SLICE);
        }
        return switch (outcome) {
            case OperationOutcome.Failed(var _, var words) ->
                    throw new FailedException(
                            cancelled ? Phrase.of("plan.stopped") : Phrase.verbatim(words));
            case OperationOutcome.StillRunning _ -> throw unfinished("plan.slow", operation);
            case OperationOutcome.Succeeded(var ended) -> Optional.of(ended);
            case OperationOutcome.Forgotten _ -> throw unfinished("plan.forgotten", operation);
        };
    }

    private static FailedException unfinished(String key, Operation operation) {
        var failure = new FailedException(Phrase.of(key));
        failure.initCause(new LostAnswers.UnfinishedException(operation.id()));
        return failure;
    }

    private static void tell(Operation operation, DoubleConsumer share) {
        try {
            operation.share().ifPresent(share);
        } catch (FailedException stopped) {
            // Ignores the exception that the progress callback throws once the user has cancelled
            // the plan: the server's operation must still be cancelled and awaited.
        }
    }

    /// Tries to cancel an operation; returns false if that fails, in which case it keeps running.
    private static boolean isCancelled(ServerApi server, Operation operation) {
        try {
            server.operations().cancel(operation.id());
            return true;
        } catch (ClientException impossible) {
            return false;
        }
    }
}
