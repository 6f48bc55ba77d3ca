/// How instances go to another member. [MoveRules] chooses a [MoveMethod] for each instance and
/// volume, and returns a [PlannedMove], which the mover of `instances.move` runs. A [MoveMark] is
/// the record of a move that is under way.
@NullMarked
package dev.pileus.model.forecast.move;

import org.jspecify.annotations.NullMarked;
