/// Hides findings for a period, until they get worse or disappear. Start with [MuteBook], which
/// keeps the mutes in a file that the window and the command line share.
@NullMarked
package dev.pileus.model.health.mutes;

import org.jspecify.annotations.NullMarked;
