/// What ties an instance to its member: the decision for each device type and network key, and the
/// state of the bridges, of which each member has its own.
@NullMarked
package dev.pileus.model.internal.ties;

import org.jspecify.annotations.NullMarked;
