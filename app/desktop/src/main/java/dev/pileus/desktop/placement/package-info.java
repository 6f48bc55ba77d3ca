/// The editor of the placement scriptlet, in the cluster settings.
@NullMarked
package dev.pileus.desktop.placement;

import org.jspecify.annotations.NullMarked;
