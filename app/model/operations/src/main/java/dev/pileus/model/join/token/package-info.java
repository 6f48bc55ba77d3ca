/// Tracks servers that join a cluster: pending tokens, the progress of each join, and the commands
/// to run on the server.
@NullMarked
package dev.pileus.model.join.token;

import org.jspecify.annotations.NullMarked;
