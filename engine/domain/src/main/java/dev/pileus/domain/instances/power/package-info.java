/// Starts, stops, reconfigures and removes the containers of this member's instances.
@NullMarked
package dev.pileus.domain.instances.power;

import org.jspecify.annotations.NullMarked;
