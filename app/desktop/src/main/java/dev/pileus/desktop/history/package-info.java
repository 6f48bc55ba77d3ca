/// Shows a cluster's recorded history, and runs its recorder while the cluster is open. Start with
/// [ClusterHistory] and [HistoryView]. The subpackage `timeline` holds the time slider below the
/// map.
@NullMarked
package dev.pileus.desktop.history;

import org.jspecify.annotations.NullMarked;
