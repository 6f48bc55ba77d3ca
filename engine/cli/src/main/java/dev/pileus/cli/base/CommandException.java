package dev.pileus.cli.base;

import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.Failure.Unreachable.Reason;
import org.jspecify.annotations.Nullable;

/// Thrown when a command fails; the message is one sentence for the user.
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CommandException(String message) {
        super(message);
    }

    /// Converts a client failure. A rejection by the daemon keeps the daemon's error text; any
    /// other failure keeps the client's message, which names the server and the request.
    public static CommandException of(ClientException problem) {
        var text =
                switch (problem.failure()) {
                    case Failure.Refused(var status, var words) -> words;
                    case Failure.OperationFailed(var words) -> words;
                    case Failure.NotTrusted(var words) -> words;
                    case Failure.Unreachable(var reason, var detail)
                            when reason == Reason.NO_SOCKET || reason == Reason.REFUSED ->
                            "the daemon of this member does not run: " + problem.getMessage();
                    default -> String.valueOf(problem.getMessage());
                };
        return new CommandException(text, problem);
    }

    public CommandException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
