/// What ties an instance to its member: the decision for each device type and network key, and the
/// state of the bridges, of which each member has its own.
@NullMarked
package dev.pileus.model.cluster.ties;

import org.jspecify.annotations.NullMarked;
