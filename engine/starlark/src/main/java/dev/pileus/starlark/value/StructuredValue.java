package dev.pileus.starlark.value;

import java.util.List;
import java.util.Optional;

/// A Starlark value with named fields, defined by the host application. A script reads a field as
/// `x.name`.
public interface StructuredValue extends Value {
    /// Returns a field, or empty if there is none of that name.
    ///
    /// @throws StarlarkException to refuse the name with a message of the host's choice
    Optional<Value> field(String name);

    /// Returns the names that `dir` lists.
    List<String> fieldNames();
}
