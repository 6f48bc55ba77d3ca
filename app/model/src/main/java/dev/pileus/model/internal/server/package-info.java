/// The differences between servers.
@NullMarked
package dev.pileus.model.internal.server;

import org.jspecify.annotations.NullMarked;
