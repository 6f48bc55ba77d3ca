/// Proposes the moves that mend broken rules, leave room for an evacuation and even out memory.
/// Start with [Balancer], which returns a [BalanceProposal]. The subpackage `moves` checks and runs
/// those moves.
@NullMarked
package dev.pileus.model.balance;

import org.jspecify.annotations.NullMarked;
