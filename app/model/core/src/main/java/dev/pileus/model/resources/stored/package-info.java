/// The postconditions that an object exists, is gone, or has the values that were sent.
@NullMarked
package dev.pileus.model.resources.stored;

import org.jspecify.annotations.NullMarked;
