/// The editor of the placement scriptlet, in the cluster settings.
@NullMarked
package dev.pileus.desktop.settings.placement;

import org.jspecify.annotations.NullMarked;
