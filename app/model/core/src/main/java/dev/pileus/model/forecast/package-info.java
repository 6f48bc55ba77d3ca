/// Predicts the effects of a change before it runs: pure computation over the cached cluster state,
/// with typed results that the desktop localises.
@NullMarked
package dev.pileus.model.forecast;

import org.jspecify.annotations.NullMarked;
