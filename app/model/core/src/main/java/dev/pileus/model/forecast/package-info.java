/// Predicts the effects of a change from the cluster image, before it runs. This package computes
/// the database's [Quorum] and the [FailureImpact] of lost members, and holds the [ServerRules] by
/// which products differ. In the subpackages, `placement` predicts an instance's target, `start`
/// whether it runs there, and `maintenance` a whole evacuation, restore or removal, while `status`
/// words the results.
@NullMarked
package dev.pileus.model.forecast;

import org.jspecify.annotations.NullMarked;
