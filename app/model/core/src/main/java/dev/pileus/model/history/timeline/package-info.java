/// Records the members and instances of the cluster map, reconstructs any recorded moment, and
/// compares two moments. Start with [TimelineTrack], which writes them to the history file, and
/// [Timeline], which reads them.
@NullMarked
package dev.pileus.model.history.timeline;

import org.jspecify.annotations.NullMarked;
