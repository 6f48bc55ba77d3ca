/// Finds out why members are down, and brings them back; start with `DiagnosisService`. The
/// subpackage `evidence` reads the members, `causes` and `diagnosis` draw the conclusions, `wayout`
/// plans the remedy, and `database` repairs a lost majority. The subpackage `outage` describes a
/// cluster that cannot be read, `certificates` requests a new cluster certificate, and `report`
/// writes the log and the support report.
@NullMarked
package dev.pileus.model.repair;

import org.jspecify.annotations.NullMarked;
