/// Atomic file writes and recursive deletion. The other modules share them from here, as this is
/// the lowest module that accesses the disk.
@NullMarked
package dev.pileus.trust.files;

import org.jspecify.annotations.NullMarked;
