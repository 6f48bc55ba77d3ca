/// The cluster map: member cards by failure domain or group, Raft replication edges, drag and drop
/// to evacuate and restore, and a JSON dump of its content.
@NullMarked
package dev.pileus.desktop.map;

import org.jspecify.annotations.NullMarked;
