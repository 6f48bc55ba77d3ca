package dev.pileus.client;

import dev.pileus.api.Operation;
import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import java.time.Duration;
import java.util.List;

/// `/1.0/operations`: the background work of all members.
public final class OperationCalls {
    /// Maximum seconds that one `/wait` request blocks. Short enough to notice a dead server.
    private static final int SLICE = 20;

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /// The error text of Incus 6.0 when a wait times out.
    private static final String TIMED_OUT = "context deadline exceeded";

    /// The error text for an operation that the server does not have.
    private static final String UNKNOWN = "Operation not found";

    private static final Duration ANSWER = Duration.ofSeconds(SLICE + 10);

    private final Calls calls;

    OperationCalls(Calls calls) {
        this.calls = calls;
    }

    /// Lists the running and recently finished operations of all projects and reachable members.
    public List<Operation> list() {
        var request = operation("GET").query("recursion", "1").query("all-projects", "true");
        return calls.send(request).flattened(Operation.class);
    }

    public Operation get(String id) {
        return calls.send(operation("GET", id)).as(Operation.class);
    }

    /// Cancels an operation. Refused with 400 if it cannot be cancelled.
    public void cancel(String id) {
        calls.change(operation("DELETE", id));
    }

    /// Waits for an operation to finish, failing over to another member if an endpoint fails.
    ///
    /// @param limit the maximum wait, accurate to one second
    public OperationOutcome await(Operation operation, Duration limit) {
        var deadline = Deadline.in(limit);
        var last = operation;
        while (true) {
            var outcome = waitOnce(last, deadline.left());
            if (!(outcome instanceof OperationOutcome.StillRunning(var running))
                    || deadline.passed()) {
                return outcome;
            }
            last = running;
            // avoids a busy loop if the server returns early; an interrupt fails the next request
            Retry.pause(POLL_INTERVAL);
        }
    }

    /// Waits for the operation of a change that other servers apply synchronously. Throws unless it
    /// succeeds; if it times out or the server forgets it, the outcome is unknown.
    void finish(Answer answer, Duration limit) {
        var operation = answer.as(Operation.class);
        switch (await(operation, limit)) {
            case OperationOutcome.Succeeded s -> {}
            case OperationOutcome.Forgotten f ->
                    throw answer.failed(new Failure.ConnectionLost(UNKNOWN));
            case OperationOutcome.Failed(var _, var error) ->
                    throw answer.failed(new Failure.OperationFailed(error));
            case OperationOutcome.StillRunning r -> throw answer.failed(new Failure.NoAnswer());
        }
    }

    /// Sends one `/wait` request for an operation. Handles the three response variants (contract
    /// 5.4): the operation itself or, from Incus 6.0, an error for a failed operation or for a
    /// timeout. LXD gives that error the status of the failure's cause, which can be 404.
    private OperationOutcome waitOnce(Operation operation, Duration left) {
        var seconds = Math.clamp(left.toSeconds() + 1, 1, SLICE);
        var request =
                operation("GET", operation.id(), "wait").query("timeout", Long.toString(seconds));
        try {
            return outcome(calls.withMinimumTimeout(ANSWER).send(request).as(Operation.class), "");
        } catch (ClientException e) {
            if (e.isNotFound() && e.reason().equals(UNKNOWN)) {
                return new OperationOutcome.Forgotten();
            }
            return switch (e.failure()) {
                case Failure.Refused(int status, String text) -> afterError(operation, text, e);
                case Failure.NotTrusted(String text) -> afterError(operation, text, e);
                case Failure.LoginFailed login -> afterError(operation, login.text(), e);
                default -> throw e;
            };
        }
    }

    /// Reads the operation to find out whether a `/wait` error was the operation's own failure.
    private OperationOutcome afterError(Operation operation, String text, ClientException error) {
        try {
            return outcome(get(operation.id()), text);
        } catch (ClientException e) {
            if (!e.isNotFound()) {
                throw error;
            }
            return error.isNotFound() || text.contains(TIMED_OUT)
                    ? new OperationOutcome.Forgotten()
                    : new OperationOutcome.Failed(operation, text);
        }
    }

    private static OperationOutcome outcome(Operation state, String error) {
        if (!state.isFinished()) {
            return new OperationOutcome.StillRunning(state);
        }
        return state.hasFailed()
                ? new OperationOutcome.Failed(state, state.err().isEmpty() ? error : state.err())
                : new OperationOutcome.Succeeded(state);
    }

    private static ApiRequest operation(String method, String... path) {
        return ApiRequest.of(method, "operations", path);
    }

    /// The result of waiting for an operation.
    public sealed interface OperationOutcome {
        /// The operation succeeded.
        record Succeeded(Operation operation) implements OperationOutcome {}

        /// The operation failed or was cancelled.
        ///
        /// @param operation its last known state
        /// @param error the server's error message
        record Failed(Operation operation, String error) implements OperationOutcome {}

        /// The wait timed out before the operation finished.
        record StillRunning(Operation operation) implements OperationOutcome {}

        /// The server no longer has the operation: it ended more than a few seconds ago, or its
        /// daemon was restarted. Read the affected object to learn the result.
        record Forgotten() implements OperationOutcome {}
    }
}
