/// Saves plans as files, each with a request, its cluster and the consequences that the user has
/// reviewed. [SavedPlan] is the content of a file, [PlanFormat] writes and reads it, and
/// [PlanApplication] plans it again. Decision 0039 gives the reasons.
@NullMarked
package dev.pileus.model.planfile;

import org.jspecify.annotations.NullMarked;
