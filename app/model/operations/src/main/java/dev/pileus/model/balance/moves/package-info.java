/// Checks and runs a series of moves, each in the state after the earlier ones.
@NullMarked
package dev.pileus.model.balance.moves;

import org.jspecify.annotations.NullMarked;
