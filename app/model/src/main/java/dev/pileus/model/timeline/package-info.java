/// Records what the map shows, reconstructs any recorded moment, and compares two moments.
@NullMarked
package dev.pileus.model.timeline;

import org.jspecify.annotations.NullMarked;
