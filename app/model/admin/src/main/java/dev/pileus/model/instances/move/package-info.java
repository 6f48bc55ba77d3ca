/// Moves instances to another member of their cluster, live where possible, and finds what prevents
/// or endangers a move. Start with the plan [InstanceMove], and then read [Relocation], which sends
/// the requests for one instance.
@NullMarked
package dev.pileus.model.instances.move;

import org.jspecify.annotations.NullMarked;
