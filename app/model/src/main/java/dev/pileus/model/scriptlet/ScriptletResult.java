package dev.pileus.model.scriptlet;

/// How one run of a scriptlet ends. A line is 0 where there is none.
public sealed interface ScriptletResult {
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
