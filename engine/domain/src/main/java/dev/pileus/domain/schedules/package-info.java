/// Snapshots of instances and custom volumes on a schedule.
@NullMarked
package dev.pileus.domain.schedules;

import org.jspecify.annotations.NullMarked;
