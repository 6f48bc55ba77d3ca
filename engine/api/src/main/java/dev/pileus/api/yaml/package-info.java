/// Reads and writes all YAML of the console and the engine. Scalars stay text as typed: `0660` is
/// not an octal number and `no` is not a boolean, unless the caller asks for one.
@NullMarked
package dev.pileus.api.yaml;

import org.jspecify.annotations.NullMarked;
