/// The plans that create and delete resources of the registered kinds.
@NullMarked
package dev.pileus.model.internal.definitions;

import org.jspecify.annotations.NullMarked;
