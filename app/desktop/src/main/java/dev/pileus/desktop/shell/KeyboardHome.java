package dev.pileus.desktop.shell;

import javafx.scene.Scene;

/// Gives the keyboard focus to the current view's main control, which is marked with the style
/// class `keyboard-home`. Arrow keys then work without a click.
final class KeyboardHome {
    private KeyboardHome() {}

    /// Focuses the default node. Must not be called while a dialog is open, which manages the focus
    /// itself.
    static void focus(Scene scene) {
        // Applies CSS first: the panes of a newly added view have no children until CSS has created
        // their skins.
        scene.getRoot().applyCss();
        var home = scene.getRoot().lookup(".keyboard-home");
        (home == null ? scene.getRoot() : home).requestFocus();
    }
}
