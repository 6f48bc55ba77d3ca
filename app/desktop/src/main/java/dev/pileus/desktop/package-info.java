/// The desktop console: its startup and wiring, access to the JavaFX thread, and background tasks.
@NullMarked
package dev.pileus.desktop;

import org.jspecify.annotations.NullMarked;
