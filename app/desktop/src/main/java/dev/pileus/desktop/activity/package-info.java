/// Shows the running operations and recent events in the activity pane, at the bottom of the
/// window. Start with [Activity], and with [ActivityFeed], which fills it from a cluster.
@NullMarked
package dev.pileus.desktop.activity;

import org.jspecify.annotations.NullMarked;
