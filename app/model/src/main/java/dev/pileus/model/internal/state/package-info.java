/// Observations of a cluster that the released image has no component for.
@NullMarked
package dev.pileus.model.internal.state;

import org.jspecify.annotations.NullMarked;
