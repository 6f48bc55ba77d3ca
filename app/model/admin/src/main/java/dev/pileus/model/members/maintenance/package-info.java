/// Runs an evacuation or a restore, and states its effects, progress and result. Start with
/// [MaintenanceRunner] and [MaintenanceResult]. The plan is `MaintenancePlan`, in the package
/// above.
@NullMarked
package dev.pileus.model.members.maintenance;

import org.jspecify.annotations.NullMarked;
