/// Provides the colours and fonts of the light and the dark theme, the list of FXML files, and the
/// small nodes that features share. Start with [Look], [Screens] and [Widgets].
@NullMarked
package dev.pileus.desktop.theme;

import org.jspecify.annotations.NullMarked;
