/// Records a cluster's lifecycle events with their requestors, and the changes that the console
/// detects itself, while it is connected. Servers keep no such record.
///
/// [History] keeps the newest in memory. [HistoryRecorder] writes them to one SQLite file per
/// cluster, which [HistoryFolder] locates and [HistoryStore] reads.
@NullMarked
package dev.pileus.model.history;

import org.jspecify.annotations.NullMarked;
