/// Runs the moves of instances between members, for every plan that has any. [Mover] takes one move
/// through its stages, with one [Carrier] for each disk. [Settlement] ends it: it completes the
/// move or takes it back, also after the console was killed.
@NullMarked
package dev.pileus.model.instances.mover;

import org.jspecify.annotations.NullMarked;
