package dev.pileus.desktop.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.Workstation;
import javafx.event.EventType;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Test;

class TerminalKeysTest {
    private final TerminalKeys mac = new TerminalKeys(Workstation.MAC, _ -> null);
    private final TerminalKeys windows = new TerminalKeys(Workstation.WINDOWS, _ -> null);

    @Test
    void aMacCopiesWithCommandAndInterruptsWithControl() {
        assertThat(mac.isCommand(pressed("Cmd", KeyCode.C))).isTrue();
        assertThat(mac.isCommand(pressed("Ctrl+Shift", KeyCode.C))).isFalse();
        assertThat(mac.encode(pressed("Ctrl", KeyCode.C))).isEqualTo("\003");
        assertThat(windows.isCommand(pressed("Ctrl+Shift", KeyCode.C))).isTrue();
    }

    @Test
    void aMacEditsWordsAndLines() {
        assertThat(mac.encode(pressed("Alt", KeyCode.LEFT))).isEqualTo("\033b");
        assertThat(mac.encode(pressed("Cmd", KeyCode.RIGHT))).isEqualTo("\005");
        assertThat(mac.encode(pressed("Cmd", KeyCode.BACK_SPACE))).isEqualTo("\025");
        assertThat(windows.encode(pressed("Cmd", KeyCode.BACK_SPACE))).isEmpty();
    }

    @Test
    void leavesOtherCommandKeysToMacOs() {
        assertThat(mac.isForSystem(pressed("Cmd", KeyCode.H))).isTrue();
        assertThat(mac.isForSystem(pressed("Cmd", KeyCode.V))).isFalse();
        assertThat(mac.isForSystem(pressed("Cmd", KeyCode.LEFT))).isFalse();
    }

    @Test
    void optionAndAltGrTypeCharacters() {
        assertThat(mac.encode(pressed("Alt", KeyCode.L))).isEmpty();
        assertThat(mac.encode(event(KeyEvent.KEY_TYPED, "Alt", KeyCode.L))).isEqualTo("@");
        assertThat(windows.encode(pressed("Ctrl+Alt", KeyCode.Q))).isEmpty();
        assertThat(windows.encode(event(KeyEvent.KEY_TYPED, "Ctrl+Alt", KeyCode.Q))).isEqualTo("@");
    }

    private static KeyEvent pressed(String modifiers, KeyCode code) {
        return event(KeyEvent.KEY_PRESSED, modifiers, code);
    }

    private static KeyEvent event(EventType<KeyEvent> type, String down, KeyCode code) {
        return new KeyEvent(
                type,
                "@",
                "",
                code,
                down.contains("Shift"),
                down.contains("Ctrl"),
                down.contains("Alt"),
                down.contains("Cmd"));
    }
}
