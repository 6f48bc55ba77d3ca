package dev.pileus.desktop.instances;

import dev.pileus.desktop.base.Workstation;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntFunction;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/// Turns key events into what xterm sends. JediTermFX 1.0.0 sends NUL for every key without a text,
/// such as Shift, and drops most modifiers.
final class TerminalKeys {
    private static final String ESC = "\u001b";
    private static final int CONTROL_BITS = 0x1f;
    private static final Set<KeyCode> COMMANDS = Set.of(KeyCode.C, KeyCode.V, KeyCode.F);
    private static final Set<KeyCode> PAGES = Set.of(KeyCode.PAGE_UP, KeyCode.PAGE_DOWN);

    private final Workstation workstation;
    private final IntFunction<byte @Nullable []> specialKeys;

    /// Creates a key encoder for one terminal.
    ///
    /// @param specialKeys returns the sequence for a key code in the terminal's current mode, or
    ///   null
    TerminalKeys(Workstation workstation, IntFunction<byte @Nullable []> specialKeys) {
        this.workstation = workstation;
        this.specialKeys = specialKeys;
    }

    /// Returns a shortcut that no program in a terminal needs: Cmd on a Mac, otherwise Ctrl+Shift.
    static KeyCombination shortcut(Workstation workstation, KeyCode key) {
        return KeyCombination.valueOf(
                (workstation == Workstation.MAC ? "Meta+" : "Ctrl+Shift+") + key.getName());
    }

    /// Returns whether a key must stay unconsumed, such as Cmd+H: macOS gets no consumed key.
    boolean isForSystem(KeyEvent key) {
        return workstation == Workstation.MAC
                && key.isMetaDown()
                && !isCommand(key)
                && encode(key).isEmpty();
    }

    /// Returns whether a key is a shortcut for copy, paste, find or scrolling, and so is not sent
    /// to the instance.
    boolean isCommand(KeyEvent key) {
        return (COMMANDS.contains(key.getCode()) && shortcut(workstation, key.getCode()).match(key))
                || (key.isShiftDown() && PAGES.contains(key.getCode()));
    }

    /// Returns the characters or escape sequence to send to the instance for a key event; may be
    /// empty.
    String encode(KeyEvent key) {
        if (workstation == Workstation.MAC && key.getEventType().equals(KeyEvent.KEY_PRESSED)) {
            var editing = lineEditing(key);
            if (!editing.isEmpty()) {
                return editing;
            }
        }
        if (key.isMetaDown() || key.getEventType().equals(KeyEvent.KEY_RELEASED)) {
            return "";
        }
        return key.getEventType().equals(KeyEvent.KEY_TYPED) ? typed(key) : pressed(key);
    }

    /// Translates a Mac's keys for words and lines into readline's; empty for any other key.
    private static String lineEditing(KeyEvent key) {
        if (key.isControlDown() || key.isShiftDown() || key.isMetaDown() == key.isAltDown()) {
            return "";
        }
        return switch (key.getCode()) {
            case LEFT -> key.isMetaDown() ? control('A') : ESC + "b";
            case RIGHT -> key.isMetaDown() ? control('E') : ESC + "f";
            case BACK_SPACE -> key.isMetaDown() ? control('U') : "";
            default -> "";
        };
    }

    /// Returns whether a key is pressed with Ctrl or Alt as a modifier. Excludes AltGr, which types
    /// a character and which Windows reports as Ctrl+Alt, and a Mac's Option key, which also types.
    private boolean isChord(KeyEvent key) {
        boolean alt = key.isAltDown() && workstation != Workstation.MAC;
        return key.isControlDown() ? !(alt && workstation == Workstation.WINDOWS) : alt;
    }

    private String typed(KeyEvent key) {
        var text = key.getCharacter();
        return isChord(key) || text.chars().anyMatch(Character::isISOControl) ? "" : text;
    }

    private String pressed(KeyEvent key) {
        var special = specialKeys.apply(key.getCode().getCode());
        if (special != null) {
            return withModifiers(new String(special, StandardCharsets.US_ASCII), key);
        }
        return switch (key.getCode()) {
            case ESCAPE -> ESC;
            case TAB -> key.isShiftDown() ? ESC + "[Z" : "\t";
            default -> isChord(key) ? chord(key) : "";
        };
    }

    private static String chord(KeyEvent key) {
        if (!key.isControlDown()) {
            return alt(key);
        }
        var control = control(key);
        return key.isAltDown() && !control.isEmpty() ? ESC + control : control;
    }

    private static String control(KeyEvent key) {
        return switch (key.getCode()) {
            case SPACE, AT -> "\0";
            case OPEN_BRACKET, BACK_SLASH, CLOSE_BRACKET -> control(key.getCode().getCode());
            case DIGIT6, CIRCUMFLEX -> control('^');
            case MINUS, SLASH, UNDERSCORE -> control('_');
            default -> key.getCode().isLetterKey() ? control(key.getCode().getCode()) : "";
        };
    }

    private static String control(int character) {
        return Character.toString(character & CONTROL_BITS);
    }

    private static String alt(KeyEvent key) {
        var text = key.getCode().isLetterKey() ? key.getCode().getChar() : key.getText();
        return text.isEmpty()
                ? ""
                : ESC + (key.isShiftDown() ? text : text.toLowerCase(Locale.ROOT));
    }

    /// Encodes Shift, Alt and Ctrl into a special key's escape sequence; see "PC-Style Function
    /// Keys" in xterm's list of control sequences.
    private static String withModifiers(String sequence, KeyEvent key) {
        if (!sequence.startsWith(ESC)) {
            return key.isAltDown() ? ESC + sequence : sequence;
        }
        int modifiers =
                (key.isShiftDown() ? 1 : 0)
                        + (key.isAltDown() ? 2 : 0)
                        + (key.isControlDown() ? 4 : 0);
        int last = sequence.length() - 1;
        var number = last > 2 ? sequence.substring(2, last) : "1";
        return modifiers == 0
                ? sequence
                : ESC + "[" + number + ";" + (modifiers + 1) + sequence.charAt(last);
    }
}
