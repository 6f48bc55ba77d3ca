/// Checks and runs a series of moves, each in the state after the earlier ones. Start with
/// [BalanceRequest], whose plan is [BalancePlan].
@NullMarked
package dev.pileus.model.balance.moves;

import org.jspecify.annotations.NullMarked;
