/// Repeats the health checks on a live cluster. [HealthWatch] reports each result as a
/// [HealthState].
@NullMarked
package dev.pileus.model.health.watch;

import org.jspecify.annotations.NullMarked;
