package dev.pileus.desktop.base;

import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/// The system that the console runs on, with its keyboard conventions.
public enum Workstation {
    LINUX,
    WINDOWS,
    MAC;

    private static final KeyCombination DELETE = new KeyCodeCombination(KeyCode.DELETE);
    private static final KeyCombination MAC_DELETE =
            new KeyCodeCombination(KeyCode.BACK_SPACE, KeyCombination.META_DOWN);

    public static Workstation current() {
        return named(System.getProperty("os.name"));
    }

    static Workstation named(String system) {
        if (system.startsWith("Mac")) {
            return MAC;
        }
        return system.startsWith("Windows") ? WINDOWS : LINUX;
    }

    /// Returns whether the modifier of shortcuts is down: Cmd on a Mac, otherwise Ctrl.
    public boolean isShortcutDown(KeyEvent key) {
        return this == MAC ? key.isMetaDown() : key.isControlDown();
    }

    /// Returns a key, such as `K`, combined with the modifier of shortcuts.
    public KeyCombination shortcut(String key) {
        return KeyCombination.valueOf((this == MAC ? "Meta+" : "Ctrl+") + key);
    }

    /// Returns whether a key deletes the selection: Delete or, since a MacBook lacks that key,
    /// Cmd+Backspace. In a text field both only edit the text.
    public boolean deletes(KeyEvent key) {
        return !(key.getTarget() instanceof TextInputControl)
                && (DELETE.match(key) || (this == MAC && MAC_DELETE.match(key)));
    }

    /// Returns whether a key triggers an action's shortcut.
    public boolean matches(KeyCombination shortcut, KeyEvent key) {
        return DELETE.equals(shortcut) ? deletes(key) : shortcut.match(key);
    }

    /// Returns the name of the keys that trigger an action's shortcut.
    public String name(KeyCombination shortcut) {
        return this == MAC && DELETE.equals(shortcut) ? "Cmd+Backspace" : shortcut.getDisplayText();
    }

    /// Renames the keys in a text that was written for a PC. Keeps Ctrl+C and Ctrl+D, which are the
    /// same in every terminal, and a key name in backticks.
    public String renameKeys(String text) {
        return this != MAC
                ? text
                : text.replaceAll("\\bCtrl\\b(?!\\+[CD]\\b|`)(\\+Shift)?", "Cmd")
                        .replaceAll("\\bDel\\b(?!`)", "Cmd+Backspace");
    }
}
