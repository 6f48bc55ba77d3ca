/// Offers the wizard that builds a cluster from servers found on the local network, or adds such
/// servers to the open cluster. Start with [CloudActions] and [CloudWorkflow].
@NullMarked
package dev.pileus.desktop.join.cloud;

import org.jspecify.annotations.NullMarked;
