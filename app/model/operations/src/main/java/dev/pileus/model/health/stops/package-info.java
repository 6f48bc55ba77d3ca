/// Notices and remembers instances that stop although no client has asked for it. Begin with
/// [UnaskedStopWatch].
@NullMarked
package dev.pileus.model.health.stops;

import org.jspecify.annotations.NullMarked;
