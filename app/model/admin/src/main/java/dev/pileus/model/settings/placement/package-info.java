/// Checks a placement scriptlet, and tries it on the cluster's data before it is saved. Start with
/// [ScriptletTrial], which simulates one scenario, and [ScriptletReview], which finds the warnings
/// for the plan.
@NullMarked
package dev.pileus.model.settings.placement;

import org.jspecify.annotations.NullMarked;
