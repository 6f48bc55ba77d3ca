package dev.pileus.desktop.instances.screen;

import dev.pileus.desktop.base.Workstation;
import dev.pileus.model.instances.spice.GuestLayout;
import dev.pileus.model.instances.spice.Keystroke;
import dev.pileus.model.instances.spice.ScanCodes;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// Translates key events for a guest. JavaFX does not report the position of a key, so a character
/// is typed with the keys that produce it in the guest's layout, whatever the local layout is.
final class ScreenKeys {
    private static final Set<Integer> LEAVE = Set.of(ScanCodes.CONTROL, ScanCodes.ALT);

    private final Workstation workstation;
    private final Target target;
    private final Set<Integer> held = new HashSet<>();
    private boolean altGraph;

    /// Whether the last press was sent, so that its character must not be sent too.
    private boolean sent;

    /// Whether the held modifiers were combined with another key or a click.
    private boolean combined;

    /// Receives the translated keys.
    interface Target {
        GuestLayout layout();

        void hold(Set<Integer> modifiers);

        void type(Keystroke stroke);

        void type(String text);

        /// Gives keyboard and mouse back to the window.
        void leave();
    }

    ScreenKeys(Workstation workstation, Target target) {
        this.workstation = workstation;
        this.target = target;
    }

    /// Translates and consumes an event, except for a Mac's Cmd shortcuts.
    void handle(KeyEvent event) {
        if (workstation == Workstation.MAC && event.isMetaDown()) {
            reset();
            target.hold(Set.of());
            return;
        }
        event.consume();
        if (event.getEventType().equals(KeyEvent.KEY_PRESSED)) {
            pressed(event);
        } else if (event.getEventType().equals(KeyEvent.KEY_RELEASED)) {
            released(event);
        } else if (!sent && event.getCharacter().chars().noneMatch(Character::isISOControl)) {
            // The yen key is a backslash on a PC, but a yen sign on a Mac.
            target.type(event.getCharacter().replace('¥', '\\'));
        }
    }

    void clicked() {
        combined = !held.isEmpty();
    }

    /// Forgets the held keys, whose release will not be reported.
    void reset() {
        held.clear();
        altGraph = false;
        combined = false;
        sent = false;
    }

    private void pressed(KeyEvent event) {
        var code = event.getCode();
        followModifiers(event, true);
        combined |= modifier(code) == 0 || !LEAVE.containsAll(held);
        int key = commandKey(code);
        boolean chord =
                held.contains(ScanCodes.CONTROL)
                        || held.contains(ScanCodes.SUPER)
                        || (held.contains(ScanCodes.ALT) && workstation != Workstation.MAC);
        sent = key != 0 || chord;
        if (key != 0) {
            target.type(new Keystroke(key, held));
        } else if (chord) {
            chord(event);
        }
    }

    private void chord(KeyEvent event) {
        var code = event.getCode();
        boolean alphanumeric = code.isLetterKey() || (code.isDigitKey() && !code.isKeypadKey());
        var text = alphanumeric ? code.getChar().toLowerCase(Locale.ROOT) : symbol(event);
        var strokes =
                text.isEmpty()
                        ? List.<Keystroke>of()
                        : target.layout().strokes(text.codePointAt(0));
        if (!strokes.isEmpty()) {
            var modifiers = new HashSet<>(held);
            if (!alphanumeric) {
                modifiers.addAll(strokes.getFirst().modifiers());
            }
            target.type(new Keystroke(strokes.getFirst().key(), modifiers));
        }
    }

    /// Returns the symbol on a key. With Ctrl, the event's text may be a control character.
    private static String symbol(KeyEvent event) {
        var text = event.getText();
        if (!text.chars().allMatch(Character::isISOControl)) {
            return text;
        }
        return switch (event.getCode()) {
            case SPACE,
                    OPEN_BRACKET,
                    CLOSE_BRACKET,
                    BACK_SLASH,
                    SLASH,
                    MINUS,
                    EQUALS,
                    COMMA,
                    PERIOD,
                    SEMICOLON ->
                    event.getCode().getChar();
            default -> "";
        };
    }

    private void released(KeyEvent event) {
        boolean leaves =
                !combined && held.equals(LEAVE) && LEAVE.contains(modifier(event.getCode()));
        followModifiers(event, false);
        combined &= !held.isEmpty();
        sent = false;
        if (leaves) {
            target.leave();
        }
    }

    /// Takes the modifiers from each event, since one may have changed while another window had the
    /// focus.
    private void followModifiers(KeyEvent event, boolean down) {
        if (event.getCode() == KeyCode.ALT_GRAPH) {
            altGraph = down;
        }
        // Windows reports AltGr as Ctrl+Alt.
        setHeld(
                ScanCodes.CONTROL,
                event.isControlDown() && !(altGraph && workstation == Workstation.WINDOWS));
        setHeld(
                ScanCodes.ALT,
                event.isAltDown() && !altGraph && event.getCode() != KeyCode.ALT_GRAPH);
        setHeld(ScanCodes.SHIFT, event.isShiftDown());
        int modifier = modifier(event.getCode());
        if (modifier != 0) {
            setHeld(modifier, down);
        }
        var forwarded = new HashSet<>(held);
        // Alone, these open menus in the guest, though they are mostly meant for this computer.
        forwarded.remove(ScanCodes.SUPER);
        if (workstation == Workstation.MAC) {
            forwarded.remove(ScanCodes.ALT);
        }
        target.hold(forwarded);
    }

    private void setHeld(int modifier, boolean down) {
        if (down) {
            held.add(modifier);
        } else {
            held.remove(modifier);
        }
    }

    /// Returns the scan code of a modifier, or 0.
    private static int modifier(KeyCode code) {
        return switch (code) {
            case SHIFT -> ScanCodes.SHIFT;
            case CONTROL -> ScanCodes.CONTROL;
            case ALT -> ScanCodes.ALT;
            case WINDOWS -> ScanCodes.SUPER;
            default -> 0;
        };
    }

    /// Returns the scan code of a key that types no character, or 0.
    private static int commandKey(KeyCode code) {
        return switch (code) {
            case ESCAPE -> ScanCodes.ESCAPE;
            case TAB -> ScanCodes.TAB;
            case ENTER -> ScanCodes.ENTER;
            case DELETE -> ScanCodes.DELETE;
            case PRINTSCREEN -> ScanCodes.PRINT_SCREEN;
            case F1, F2, F3, F4, F5, F6, F7, F8, F9, F10, F11, F12 ->
                    ScanCodes.function(code.getCode() - KeyCode.F1.getCode() + 1);
            case CONVERT -> ScanCodes.HENKAN;
            case NONCONVERT -> ScanCodes.MUHENKAN;
            case KANA, HIRAGANA, KATAKANA, JAPANESE_HIRAGANA, JAPANESE_KATAKANA -> ScanCodes.KANA;
            case KANJI, HALF_WIDTH, FULL_WIDTH -> ScanCodes.ZENKAKU_HANKAKU;
            case BACK_SPACE -> 0x0e;
            case SCROLL_LOCK -> 0x46;
            case HOME -> 0xe047;
            case UP, KP_UP -> 0xe048;
            case PAGE_UP -> 0xe049;
            case LEFT, KP_LEFT -> 0xe04b;
            case RIGHT, KP_RIGHT -> 0xe04d;
            case END -> 0xe04f;
            case DOWN, KP_DOWN -> 0xe050;
            case PAGE_DOWN -> 0xe051;
            case INSERT -> 0xe052;
            case CONTEXT_MENU -> 0xe05d;
            default -> 0;
        };
    }
}
