/// Reaches and reads a server that is about to join.
@NullMarked
package dev.pileus.model.join.server;

import org.jspecify.annotations.NullMarked;
