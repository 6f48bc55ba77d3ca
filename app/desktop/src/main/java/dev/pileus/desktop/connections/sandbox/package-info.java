/// Starts a cluster of the Pileus engine on this computer and opens it.
@NullMarked
package dev.pileus.desktop.connections.sandbox;

import org.jspecify.annotations.NullMarked;
