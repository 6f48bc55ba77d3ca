/// Changes existing instances and their snapshots, and supervises and recovers them. Start with
/// [InstancesService] and [SnapshotsService], and with [InstanceSupervisor], which follows this
/// member's instances.
@NullMarked
package dev.pileus.domain.instances.lifecycle;

import org.jspecify.annotations.NullMarked;
