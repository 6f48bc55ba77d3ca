package dev.pileus.client;

import dev.pileus.api.Operation;

/// The immediate result of a change request: completed, or running as a background operation. Which
/// calls are asynchronous differs between servers and versions, so every such call returns this.
public sealed interface Accepted {
    /// The server has completed the change synchronously.
    record Done() implements Accepted {}

    /// The change runs as a background operation; [OperationCalls#await] waits for it.
    record Running(Operation operation) implements Accepted {}
}
