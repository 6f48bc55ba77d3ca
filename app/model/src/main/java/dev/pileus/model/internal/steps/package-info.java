/// Runs the steps of plans: their context, their results, and the wait for operations.
@NullMarked
package dev.pileus.model.internal.steps;

import org.jspecify.annotations.NullMarked;
