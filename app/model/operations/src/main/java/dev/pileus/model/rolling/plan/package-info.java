/// Computes the preview of a rolling maintenance from one survey of the cluster: the order of the
/// turns, and the rules for quorum, capacity and health. The run applies the same rules before each
/// step. Start with [RollingPlanner] and [GateRules].
@NullMarked
package dev.pileus.model.rolling.plan;

import org.jspecify.annotations.NullMarked;
