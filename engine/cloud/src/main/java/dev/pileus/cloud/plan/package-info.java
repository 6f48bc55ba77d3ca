/// From found servers to a cluster: [Survey] checks them, [CloudProposal] suggests the choices,
/// [CloudPlan] judges the choices and lists the steps, and [CloudBuild] runs those.
@NullMarked
package dev.pileus.cloud.plan;

import org.jspecify.annotations.NullMarked;
