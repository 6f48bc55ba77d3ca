/// Tells what ties an instance to its member: devices, local volumes, root disks and the forwards
/// of a member's bridge. Start with [DeviceTie] and [NetworkTie], which hold the decision for each
/// device type and network key.
@NullMarked
package dev.pileus.model.cluster.ties;

import org.jspecify.annotations.NullMarked;
