/// Observations of a cluster that the released image has no component for.
@NullMarked
package dev.pileus.model.cluster.state;

import org.jspecify.annotations.NullMarked;
