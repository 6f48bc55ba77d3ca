/// Holds the services that all features of a connected cluster share. Start with [ClusterContext],
/// which those features receive when the cluster is opened.
@NullMarked
package dev.pileus.desktop.context;

import org.jspecify.annotations.NullMarked;
