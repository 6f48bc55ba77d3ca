/// Stops instances for all features. Not API.
@NullMarked
package dev.pileus.model.internal.power;

import org.jspecify.annotations.NullMarked;
