/// Holds the request and the state of a rolling maintenance, and the file that stores them. Record
/// components and enum constants here are part of that file's format. Start with [RollingRequest],
/// [RunState] and [RunStore].
@NullMarked
package dev.pileus.model.rolling.state;

import org.jspecify.annotations.NullMarked;
