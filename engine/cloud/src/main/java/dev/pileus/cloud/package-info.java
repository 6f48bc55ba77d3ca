/// The types for building a cluster from bare servers: server reports, the administrator's choices,
/// and the operations that a server offers. The interfaces are called in process or across the
/// network alike, so their arguments and results are JSON records.
@NullMarked
package dev.pileus.cloud;

import org.jspecify.annotations.NullMarked;
