/// Turns discovered servers into a cluster: [Survey] checks the servers, [CloudProposal] suggests
/// the disks, storage and network, [CloudPlan] validates these settings and lists the steps, and
/// [CloudBuild] runs the steps.
@NullMarked
package dev.pileus.cloud.plan;

import org.jspecify.annotations.NullMarked;
