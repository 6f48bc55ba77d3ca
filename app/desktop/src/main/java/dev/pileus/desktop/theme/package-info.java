/// Colours and fonts of the light and the dark theme, for both nodes and canvases.
@NullMarked
package dev.pileus.desktop.theme;

import org.jspecify.annotations.NullMarked;
