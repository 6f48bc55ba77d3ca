/// Turns a standalone server into the first member of a new cluster.
@NullMarked
package dev.pileus.desktop.formation;

import org.jspecify.annotations.NullMarked;
