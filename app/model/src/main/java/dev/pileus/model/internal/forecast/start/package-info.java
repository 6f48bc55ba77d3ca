/// Predicts whether instances can be copied to their targets, and start there.
@NullMarked
package dev.pileus.model.internal.forecast.start;

import org.jspecify.annotations.NullMarked;
