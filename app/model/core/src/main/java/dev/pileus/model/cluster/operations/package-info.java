/// Describes a cluster's operations for display: kind of work, progress, remaining time and
/// outcome.
@NullMarked
package dev.pileus.model.cluster.operations;

import org.jspecify.annotations.NullMarked;
