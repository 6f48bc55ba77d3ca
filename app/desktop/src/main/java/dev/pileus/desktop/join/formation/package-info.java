/// Turns a standalone server into the first member of a new cluster.
@NullMarked
package dev.pileus.desktop.join.formation;

import org.jspecify.annotations.NullMarked;
