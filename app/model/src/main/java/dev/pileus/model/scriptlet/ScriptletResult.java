package dev.pileus.model.scriptlet;

/// How one run of a scriptlet ends.
public sealed interface ScriptletResult {
    /// Returns the line that has decided; 0 if none has.
    default int line() {
        return 0;
    }

    /// It has called `set_target`.
    record Chose(String member, int line) implements ScriptletResult {}

    /// It has set no target, so the member with the fewest instances is taken.
    record LeftToServer() implements ScriptletResult {}

    /// It has called `fail`, raised an error or returned a value.
    ///
    /// @param message as the server words it
    record Fails(String message, int line) implements ScriptletResult {}

    /// It could not be run to its end here; a server may get further.
    record Unknown(Uncertainty why, int line) implements ScriptletResult {}
}
