/// Shuts a whole cluster down, and starts it again. Begin with `ShutdownRequest` and
/// `StartupRequest`. Each step reads the cluster and the `ShutdownRecord` anew, so that a second
/// run from any console does what the first has left.
@NullMarked
package dev.pileus.model.shutdown;

import org.jspecify.annotations.NullMarked;
