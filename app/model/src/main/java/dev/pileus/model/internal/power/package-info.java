/// Stops instances for all features.
@NullMarked
package dev.pileus.model.internal.power;

import org.jspecify.annotations.NullMarked;
