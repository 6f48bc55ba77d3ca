/// Takes a backup: surveys the cluster, brings each group of instances and volumes to one moment,
/// and exports their archives into a store. Start with [BackupPlan], and then read [CapturePlan],
/// which decides how each archive is read.
@NullMarked
package dev.pileus.model.backup.run;

import org.jspecify.annotations.NullMarked;
