/// Describes the snapshot schedules of instances and custom volumes in words, and changes them.
/// Start with [SnapshotSettings] and [ScheduleRequest].
@NullMarked
package dev.pileus.model.instances.schedules;

import org.jspecify.annotations.NullMarked;
