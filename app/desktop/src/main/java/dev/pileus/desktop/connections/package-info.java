/// Display texts for connections: their marks, and why one failed to open and what to do about it.
@NullMarked
package dev.pileus.desktop.connections;

import org.jspecify.annotations.NullMarked;
