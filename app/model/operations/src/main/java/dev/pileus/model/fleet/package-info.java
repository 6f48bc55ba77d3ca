/// Checks the health of all clusters that this computer knows, for the window and for `pileus
/// check`. Start with [Fleet], whose report on each of them holds a [ClusterSummary].
@NullMarked
package dev.pileus.model.fleet;

import org.jspecify.annotations.NullMarked;
