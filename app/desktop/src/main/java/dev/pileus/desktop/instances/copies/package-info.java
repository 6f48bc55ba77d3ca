/// Offers the actions and forms that publish, copy and rebuild an instance, or move it to another
/// pool, project or cluster. Start with [CopyActions] for one cluster, and with [TransferActions]
/// for two.
@NullMarked
package dev.pileus.desktop.instances.copies;

import org.jspecify.annotations.NullMarked;
