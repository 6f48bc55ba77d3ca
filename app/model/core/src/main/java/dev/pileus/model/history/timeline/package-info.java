/// Records the history of the cluster map's members and instances, reconstructs any recorded
/// moment, and compares two moments.
@NullMarked
package dev.pileus.model.history.timeline;

import org.jspecify.annotations.NullMarked;
