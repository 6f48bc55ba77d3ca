/// Declares the configuration keys that each entity allows, and validates and parses their values.
/// Start with [Options] and [ValueRule]; [UnsupportedKeys] names the keys of Incus that this server
/// lacks.
@NullMarked
package dev.pileus.domain.options;

import org.jspecify.annotations.NullMarked;
