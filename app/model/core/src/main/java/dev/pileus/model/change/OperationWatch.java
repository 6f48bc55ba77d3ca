package dev.pileus.model.change;

import dev.pileus.api.Operation;
import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.OperationCalls.OperationOutcome;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Waits for a server's operation, and decides what a lost answer means.
///
/// @param news receives the operation each time that it is found still running
public record OperationWatch(ServerApi server, Operation operation, Consumer<Operation> news) {
    private static final Logger LOG = LoggerFactory.getLogger(OperationWatch.class);

    /// How long to wait for an operation between two checks for cancellation.
    private static final Duration SLICE = Duration.ofSeconds(3);

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    public OperationWatch(ServerApi server, Operation operation) {
        this(server, operation, _ -> {});
    }

    /// Waits for at most `limit`, and gives up at the first request that fails.
    public OperationEnd await(Duration limit) {
        try {
            return switch (server.operations().await(operation, limit)) {
                case OperationOutcome.Succeeded(var ended) -> new OperationEnd.Done(ended);
                case OperationOutcome.Failed(_, var error) -> new OperationEnd.Failed(error);
                case OperationOutcome.Forgotten _ -> new OperationEnd.Forgotten();
                case OperationOutcome.StillRunning(var running) ->
                        new OperationEnd.TimedOut(running);
            };
        } catch (ClientException lost) {
            return new OperationEnd.Lost(lost, false);
        }
    }

    /// Works as [#await(Duration)], and tries once to cancel the operation if the user cancels.
    public OperationEnd await(Duration limit, BooleanSupplier stopped) {
        var deadline = Deadline.in(limit);
        var tried = false;
        var cancelled = false;
        var end = await(SLICE);
        while (end instanceof OperationEnd.TimedOut(var running) && !deadline.passed()) {
            news.accept(running);
            if (!tried && stopped.getAsBoolean()) {
                tried = true;
                cancelled = cancel();
            }
            end = await(SLICE);
        }
        return cancelled && end instanceof OperationEnd.Failed ? new OperationEnd.Cancelled() : end;
    }

    /// Waits without a limit, and repeats failed requests. An interrupt ends the wait, not the
    /// operation.
    ///
    /// @param interval the time between two reports to `news`
    /// @param outage how long the server may be out of reach
    /// @param offline tells after a failed request whether the member that does the work is
    ///   offline, which ends the wait
    public OperationEnd follow(Duration interval, Duration outage, BooleanSupplier offline) {
        var deadline = Deadline.in(outage);
        while (true) {
            var end = await(interval);
            if (end instanceof OperationEnd.TimedOut(var running)) {
                news.accept(running);
                deadline = Deadline.in(outage);
            } else if (!(end instanceof OperationEnd.Lost(var cause, _))) {
                return end;
            } else if (offline.getAsBoolean()) {
                return new OperationEnd.Lost(cause, true);
            } else if (deadline.passed() || isInterrupt(cause) || !Retry.pause(RETRY_PAUSE)) {
                return end;
            }
        }
    }

    /// Returns the finished operation, or throws as the task of a step does.
    Operation finish(Duration limit, BooleanSupplier stopped) {
        var end = await(limit, stopped);
        return switch (end) {
            case OperationEnd.Done(var ended) -> ended;
            case OperationEnd.Lost(var cause, _) -> throw cause;
            case OperationEnd.Unknown _ ->
                    throw new UnfinishedException(end.problem().orElseThrow());
            case OperationEnd.Failed _, OperationEnd.Cancelled _ ->
                    throw new FailedException(end.problem().orElseThrow());
        };
    }

    /// Tries to cancel the operation; returns false if that fails, in which case it keeps running.
    public boolean cancel() {
        try {
            server.operations().cancel(operation.id());
            return true;
        } catch (ClientException refused) {
            LOG.debug("Cannot cancel operation {}", operation.id(), refused);
            return false;
        }
    }

    /// Returns whether the server may have made the change, or may still be making it. The caller
    /// must then neither undo its preparations nor report that nothing has happened.
    public static boolean mayHaveTakenEffect(Throwable failure) {
        return switch (failure) {
            case ClientException lost ->
                    lost.isOutcomeUnknown() || lost.request().startsWith("GET /1.0/operations/");
            case UnfinishedException _ -> true;
            default -> failure.getCause() != null && mayHaveTakenEffect(failure.getCause());
        };
    }

    /// Returns whether a failed request may have begun an operation that the caller can search for.
    /// An interrupted thread cannot search.
    public static boolean mayHaveBegun(ClientException failure) {
        return failure.isOutcomeUnknown() && !isInterrupt(failure);
    }

    /// Returns whether the server has rejected a request, as opposed to failing while it worked on
    /// it.
    public static boolean isRejection(ClientException failure) {
        return failure.failure() instanceof Failure.Refused(var status, _)
                && status < HttpURLConnection.HTTP_INTERNAL_ERROR;
    }

    private static boolean isInterrupt(ClientException failure) {
        return failure.failure() instanceof Failure.Interrupted;
    }

    /// Thrown for an operation that is still running or forgotten.
    private static final class UnfinishedException extends FailedException {
        private static final long serialVersionUID = 1L;

        UnfinishedException(Phrase words) {
            super(words);
        }
    }
}
