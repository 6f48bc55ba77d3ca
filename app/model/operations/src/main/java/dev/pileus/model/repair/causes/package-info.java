/// Holds one class for each reason why a member can be down, with the evidence that it needs. Start
/// with [OutageCause] and its registry [OutageCauses].
@NullMarked
package dev.pileus.model.repair.causes;

import org.jspecify.annotations.NullMarked;
