/// Instance management: creating, starting and stopping, snapshots, copies, terminals, files and
/// logs.
@NullMarked
package dev.pileus.desktop.instances;

import org.jspecify.annotations.NullMarked;
