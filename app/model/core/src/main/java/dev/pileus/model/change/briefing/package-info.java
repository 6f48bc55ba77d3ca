/// Words the effects and remarks of a plan, a verdict or a result for users. A briefing has a
/// headline and one line for each kind and cause of effect, the worst first. Start with [Briefing]
/// and [PlanBriefings].
@NullMarked
package dev.pileus.model.change.briefing;

import org.jspecify.annotations.NullMarked;
