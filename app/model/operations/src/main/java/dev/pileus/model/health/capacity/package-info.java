/// Estimates whether the other members have room for the instances of each failure domain. Start
/// with [DomainCapacity].
@NullMarked
package dev.pileus.model.health.capacity;

import org.jspecify.annotations.NullMarked;
