/// Holds the newest state of the open cluster on the FX thread, and feeds the window's status
/// labels and search from it. Start with [ShownCluster] and [ClusterStatus]. The subpackage
/// `figures` draws the usage charts.
@NullMarked
package dev.pileus.desktop.cluster;

import org.jspecify.annotations.NullMarked;
