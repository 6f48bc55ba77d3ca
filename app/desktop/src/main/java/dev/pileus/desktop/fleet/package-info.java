/// Shows the list of all clusters with their health, and keeps checking them while it is open.
/// Start with [FleetWorkflow] and [FleetController]. The subpackage `search` extends the search to
/// the clusters that are not open.
@NullMarked
package dev.pileus.desktop.fleet;

import org.jspecify.annotations.NullMarked;
