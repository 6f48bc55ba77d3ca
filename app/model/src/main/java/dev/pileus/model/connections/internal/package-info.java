/// What other features need of a connection. Not API.
@NullMarked
package dev.pileus.model.connections.internal;

import org.jspecify.annotations.NullMarked;
