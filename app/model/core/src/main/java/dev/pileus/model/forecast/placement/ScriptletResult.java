package dev.pileus.model.forecast.placement;

/// The outcome of one simulated run of a placement scriptlet.
public sealed interface ScriptletResult {
    /// Returns the number of the scriptlet's line that decided the outcome; 0 if none did.
    default int line() {
        return 0;
    }

    /// The scriptlet has chosen a member by calling `set_target`.
    record Chose(String member, int line) implements ScriptletResult {}

    /// The scriptlet has set no target, so the server takes the member with the fewest instances.
    record LeftToServer() implements ScriptletResult {}

    /// The scriptlet has called `fail`, raised an error or returned a value.
    ///
    /// @param message as the server words it
    record Fails(String message, int line) implements ScriptletResult {}

    /// The console could not run the scriptlet to its end; a server may get further.
    record Unknown(Uncertainty why, int line) implements ScriptletResult {}
}
