/// The health of all known clusters, for the window and for `pileus check`.
@NullMarked
package dev.pileus.model.fleet;

import org.jspecify.annotations.NullMarked;
