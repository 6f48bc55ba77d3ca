/// Observations of a cluster that the released image has no component for. Not API.
@NullMarked
package dev.pileus.model.store.internal;

import org.jspecify.annotations.NullMarked;
