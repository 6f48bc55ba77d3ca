package dev.pileus.scriptlet;

import dev.pileus.starlark.value.Value;

/// Converts the arguments of a scriptlet, and the answers to its questions, to Starlark values.
interface ValueSource {
    /// Converts a record, a list or a number.
    ///
    /// @param type as in `api-types.txt`
    Value of(String type, Object source);

    /// Returns the steps that a question to the cluster costs.
    int stepsPerQuestion();
}
