/// Stops instances for all features.
@NullMarked
package dev.pileus.model.change.power;

import org.jspecify.annotations.NullMarked;
