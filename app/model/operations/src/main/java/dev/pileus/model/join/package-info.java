/// Adds a checked server to a cluster, or replaces a dead member by it, and keeps their data.
@NullMarked
package dev.pileus.model.join;

import org.jspecify.annotations.NullMarked;
