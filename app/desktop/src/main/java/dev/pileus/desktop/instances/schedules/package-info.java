/// Shows and edits the snapshot schedules of instances and custom volumes. Start with
/// [ScheduleActions] and [ScheduleWorkflow].
@NullMarked
package dev.pileus.desktop.instances.schedules;

import org.jspecify.annotations.NullMarked;
