/// Plans the evacuation, restore, edit and removal of members, and the changes of cluster groups.
/// Start with [MemberRequest], and then read [MaintenancePlan] or [RemovalPlan]; [JointPlanner]
/// combines the plans of several members. The subpackage `maintenance` runs an evacuation or a
/// restore, and `tokens` describes the servers that have a join token.
@NullMarked
package dev.pileus.model.members;

import org.jspecify.annotations.NullMarked;
