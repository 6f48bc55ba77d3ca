/// Registers the features' requests, and adapts the released ones to the planner.
@NullMarked
package dev.pileus.model.internal.wiring;

import org.jspecify.annotations.NullMarked;
