/// Repairs the database of a cluster that has lost its majority or changed its addresses. The API
/// does not answer then, so the plans run the admin commands on a member that [Inspection] has
/// identified. Start with [Diagnosis] and [DatabaseRepair].
@NullMarked
package dev.pileus.model.repair.database;

import org.jspecify.annotations.NullMarked;
