/// Plans the move of instances to another member of their cluster, and finds what prevents or
/// endangers it. Start with the plan [InstanceMove]; the package `instances.mover` runs it.
@NullMarked
package dev.pileus.model.instances.move;

import org.jspecify.annotations.NullMarked;
