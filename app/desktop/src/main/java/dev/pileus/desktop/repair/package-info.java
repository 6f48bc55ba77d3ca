/// Offers the wizard that finds out why the database of a cluster does not work, and repairs it.
/// Start with [RepairWorkflow]. The subpackage `outage` shows why members are down, and `report`
/// shows the log and the support report.
@NullMarked
package dev.pileus.desktop.repair;

import org.jspecify.annotations.NullMarked;
