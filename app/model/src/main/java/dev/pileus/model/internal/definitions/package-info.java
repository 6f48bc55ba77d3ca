/// The plans that create and delete resources of the registered kinds. Not API.
@NullMarked
package dev.pileus.model.internal.definitions;

import org.jspecify.annotations.NullMarked;
