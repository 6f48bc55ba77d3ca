/// The main window's frame: top bar, navigation, the areas for views, inspector and activity, and
/// notices and dialogs.
@NullMarked
package dev.pileus.desktop.shell;

import org.jspecify.annotations.NullMarked;
