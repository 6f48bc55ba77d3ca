/// Atomic file writes and recursive deletion. The other modules share them from here, as this is
/// the lowest module that accesses the disk.
@NullMarked
package dev.pileus.base;

import org.jspecify.annotations.NullMarked;
