/// User actions and the entities they apply to, shared by menus, the inspector, the command palette
/// and keyboard shortcuts.
@NullMarked
package dev.pileus.desktop.actions;

import org.jspecify.annotations.NullMarked;
