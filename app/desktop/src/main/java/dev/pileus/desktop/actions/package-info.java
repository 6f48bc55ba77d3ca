/// Defines the user's commands, which menus, the inspector, the command palette and keyboard
/// shortcuts share. Start with [Action] and its registry [Actions].
@NullMarked
package dev.pileus.desktop.actions;

import org.jspecify.annotations.NullMarked;
