/// Proposes the moves that mend broken rules, leave room for an evacuation and even out memory.
@NullMarked
package dev.pileus.model.balance;

import org.jspecify.annotations.NullMarked;
