/// Turns a request into a plan that the user reviews, and runs that plan. Start with [PlanRequest],
/// [PlannedChange] and [PlanRunner]. In the subpackages, `briefing` words a plan's effects,
/// `readback` checks its results, `expected` holds the results that features share, and `power`
/// stops instances.
@NullMarked
package dev.pileus.model.change;

import org.jspecify.annotations.NullMarked;
