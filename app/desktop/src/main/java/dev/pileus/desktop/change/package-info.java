/// Shows a planned change for confirmation, runs it in the background, and reports its outcome.
/// Start with [PlanService], to which features hand a [Proposal], and then read
/// [PlanDialogController].
@NullMarked
package dev.pileus.desktop.change;

import org.jspecify.annotations.NullMarked;
