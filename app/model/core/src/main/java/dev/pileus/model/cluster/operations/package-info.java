/// Describes a cluster's operations for display: their kind of work, progress, remaining time and
/// outcome. Start with [OperationBoard], which keeps a [RunningOperation] for each of them.
@NullMarked
package dev.pileus.model.cluster.operations;

import org.jspecify.annotations.NullMarked;
