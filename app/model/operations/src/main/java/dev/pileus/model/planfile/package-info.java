/// Plans as files: a request, its cluster and the consequences that the user has reviewed.
/// [dev.pileus.model.planfile.PlanFormat] writes and reads them, and
/// [dev.pileus.model.planfile.PlanApplication] plans them again. Decision 0039 gives the reasons.
@NullMarked
package dev.pileus.model.planfile;

import org.jspecify.annotations.NullMarked;
