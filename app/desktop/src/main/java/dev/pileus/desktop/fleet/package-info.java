/// The list of all clusters.
@NullMarked
package dev.pileus.desktop.fleet;

import org.jspecify.annotations.NullMarked;
