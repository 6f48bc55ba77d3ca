/// Describes a rolling maintenance in words, for the window and the command line alike. Start with
/// [PlanOutline] for its plan, and with [RunSummary] for its progress.
@NullMarked
package dev.pileus.model.rolling.report;

import org.jspecify.annotations.NullMarked;
