/// Offers the actions and forms for instances, and the tabs with their snapshots, terminals,
/// consoles, files and logs. Start with [InstanceActions] and [InstanceTabs]. The subpackages hold
/// the configuration `forms`, the `copies` and transfers, the `iso` files, the snapshot `schedules`
/// and the `screen` of a virtual machine.
@NullMarked
package dev.pileus.desktop.instances;

import org.jspecify.annotations.NullMarked;
