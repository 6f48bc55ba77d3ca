/// Draws the cluster map: the members' cards by failure domain or group, the replication edges, and
/// the tray and the bin for drag and drop. Start with [MapController], and then read [MapLayout]
/// for the positions and [MapGestures] for the mouse.
@NullMarked
package dev.pileus.desktop.map;

import org.jspecify.annotations.NullMarked;
