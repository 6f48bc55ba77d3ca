/// Predicts whether instances can be copied to their targets, and start there.
@NullMarked
package dev.pileus.model.plan.internal.start;

import org.jspecify.annotations.NullMarked;
