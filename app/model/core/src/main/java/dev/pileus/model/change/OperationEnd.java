package dev.pileus.model.change;

import dev.pileus.api.Operation;
import dev.pileus.client.ClientException;
import dev.pileus.model.text.Phrase;
import java.util.Optional;

/// The result of waiting for a server's operation: done, failed, cancelled or unknown.
public sealed interface OperationEnd {
    record Done(Operation operation) implements OperationEnd {}

    /// The server has reported this error.
    record Failed(String error) implements OperationEnd {}

    /// The operation has failed after the server accepted the user's cancellation.
    record Cancelled() implements OperationEnd {}

    /// The end was not seen: the server may have made the change, or may still be making it.
    sealed interface Unknown extends OperationEnd {}

    record TimedOut(Operation running) implements Unknown {}

    /// The server no longer has the operation, as after a restart.
    record Forgotten() implements Unknown {}

    /// The server could not be asked.
    ///
    /// @param offline whether the member that does the work is known to be offline
    record Lost(ClientException cause, boolean offline) implements Unknown {}

    /// Returns why the operation does not count as done; empty if it does.
    default Optional<Phrase> problem() {
        return switch (this) {
            case Done _ -> Optional.empty();
            case Failed(var error) -> Optional.of(Phrase.verbatim(error));
            case Cancelled _ -> Optional.of(Phrase.of("plan.stopped"));
            case TimedOut _ -> Optional.of(Phrase.of("plan.slow"));
            case Forgotten _ -> Optional.of(Phrase.of("plan.forgotten"));
            case Lost(var cause, _) -> Optional.of(ErrorTexts.of(cause));
        };
    }
}
