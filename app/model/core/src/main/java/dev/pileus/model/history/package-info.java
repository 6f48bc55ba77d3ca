/// Records a cluster's lifecycle events and the changes that the console detects itself while it is
/// connected, since servers keep no such record. [History] keeps the newest in memory,
/// [HistoryRecorder] writes them to one SQLite file per cluster, and [HistoryStore] reads that
/// file. The subpackage `timeline` records the cluster map, and `usage` reads resource usage over
/// time.
@NullMarked
package dev.pileus.model.history;

import org.jspecify.annotations.NullMarked;
