/// Shuts the open cluster down and starts it again, and says on the map that it is shut down.
@NullMarked
package dev.pileus.desktop.shutdown;

import org.jspecify.annotations.NullMarked;
