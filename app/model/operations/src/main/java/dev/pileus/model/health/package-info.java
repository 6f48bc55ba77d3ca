/// Describes a cluster's health as a [HealthReport], in which each [Finding] has its evidence and a
/// remedy. The subpackage `checks` computes the report, `survey` asks the members for what the
/// image lacks, and `capacity` computes the room in each failure domain. The subpackage `mutes`
/// hides findings, and `watch` repeats the checks on a live cluster.
@NullMarked
package dev.pileus.model.health;

import org.jspecify.annotations.NullMarked;
