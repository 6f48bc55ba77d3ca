package dev.pileus.scriptlet;

import dev.pileus.starlark.value.Value;

/// Converts the arguments of a scriptlet, and the results of its cluster queries such as
/// `get_instances`, to Starlark values.
interface ValueSource {
    /// Converts an API record, a list or a number to a Starlark value.
    ///
    /// @param type the name of its API type, as in `api-types.txt`
    Value of(String type, Object source);

    /// Returns the execution steps charged for each cluster query of a scriptlet, such as
    /// `get_instances`.
    int stepsPerQuestion();
}
