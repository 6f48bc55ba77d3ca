/// Provides the frame of the main window: the top bar, the navigation, the areas for views,
/// inspector and activity, and the notices and dialogs. Start with [Shell], to which features add
/// their content, and [ShellWindow], which draws it.
@NullMarked
package dev.pileus.desktop.shell;

import org.jspecify.annotations.NullMarked;
