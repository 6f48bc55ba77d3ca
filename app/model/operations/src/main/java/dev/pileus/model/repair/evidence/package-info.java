/// Reads what the network, the cluster and the hosts show about the members, and changes nothing.
/// Start with [EvidenceRun], which gathers the [ClusterEvidence] of one diagnosis.
@NullMarked
package dev.pileus.model.repair.evidence;

import org.jspecify.annotations.NullMarked;
