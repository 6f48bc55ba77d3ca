/// What other features need of a connection.
@NullMarked
package dev.pileus.model.internal.connections;

import org.jspecify.annotations.NullMarked;
