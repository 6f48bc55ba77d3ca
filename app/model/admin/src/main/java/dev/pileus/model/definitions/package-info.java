/// Supports the creation of storage pools and networks: lists their configuration keys and
/// validates the values.
@NullMarked
package dev.pileus.model.definitions;

import org.jspecify.annotations.NullMarked;
