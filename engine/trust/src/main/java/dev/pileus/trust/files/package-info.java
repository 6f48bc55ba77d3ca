/// Atomic file writes and recursive deletion. Shared by the other modules, as this is the lowest
/// one that accesses the disk.
@NullMarked
package dev.pileus.trust.files;

import org.jspecify.annotations.NullMarked;
