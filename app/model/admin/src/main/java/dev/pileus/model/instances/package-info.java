/// The plans that create, change, start, stop and delete instances.
@NullMarked
package dev.pileus.model.instances;

import org.jspecify.annotations.NullMarked;
