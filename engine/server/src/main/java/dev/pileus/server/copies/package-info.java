/// The websocket connections that this member opens to other servers to copy instances and volumes.
@NullMarked
package dev.pileus.server.copies;

import org.jspecify.annotations.NullMarked;
