/// Reads what the network, the cluster and the hosts show about the members. Changes nothing.
@NullMarked
package dev.pileus.model.repair.evidence;

import org.jspecify.annotations.NullMarked;
