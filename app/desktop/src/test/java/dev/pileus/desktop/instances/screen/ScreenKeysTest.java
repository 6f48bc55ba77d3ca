package dev.pileus.desktop.instances.screen;

import static javafx.scene.input.KeyCode.ALT;
import static javafx.scene.input.KeyCode.ALT_GRAPH;
import static javafx.scene.input.KeyCode.COMMAND;
import static javafx.scene.input.KeyCode.CONTROL;
import static javafx.scene.input.KeyCode.SHIFT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.Workstation;
import dev.pileus.model.instances.spice.GuestLayout;
import dev.pileus.model.instances.spice.Keystroke;
import dev.pileus.model.instances.spice.ScanCodes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import javafx.event.EventType;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.Test;

class ScreenKeysTest implements ScreenKeys.Target {
    private final List<Object> received = new ArrayList<>();
    private final Set<KeyCode> down = EnumSet.noneOf(KeyCode.class);
    private Set<Integer> held = Set.of();
    private ScreenKeys keys = new ScreenKeys(Workstation.LINUX, this);

    @Test
    void sendsAChordOnceWithTheKeyOfTheGuestsLayout() {
        press("z", CONTROL, KeyCode.Z);
        press("\u001d", CONTROL, KeyCode.CLOSE_BRACKET);

        assertThat(received)
                .containsExactly(
                        Keystroke.of(0x15, ScanCodes.CONTROL),
                        Keystroke.of(0x0a, ScanCodes.CONTROL, ScanCodes.ALT_GRAPH));
    }

    @Test
    void typesWithAltGraphOnWindows() {
        keys = new ScreenKeys(Workstation.WINDOWS, this);
        press("@", CONTROL, ALT_GRAPH, KeyCode.Q);
        press("", CONTROL, ALT_GRAPH);

        assertThat(received).containsExactly("@");
    }

    @Test
    void typesWithOptionAndKeepsCommandOnAMac() {
        keys = new ScreenKeys(Workstation.MAC, this);
        press("@", ALT, KeyCode.L);
        press("h", COMMAND, KeyCode.H);
        press("¥", KeyCode.UNDEFINED);

        assertThat(received).containsExactly("@", "\\");
    }

    @Test
    void leavesOnlyForControlAndAltAlone() {
        press("", CONTROL, ALT, KeyCode.F2);
        press("", CONTROL, ALT, SHIFT);
        press("", KeyCode.CONVERT);
        press("", ALT, CONTROL);

        assertThat(received)
                .containsExactly(
                        Keystroke.of(0x3c, ScanCodes.CONTROL, ScanCodes.ALT),
                        Keystroke.of(ScanCodes.HENKAN),
                        "left");
    }

    @Test
    void recoversFromAReleaseThatWasNotReported() {
        fire(KeyEvent.KEY_PRESSED, CONTROL, "");
        assertThat(held).containsExactly(ScanCodes.CONTROL);
        press("d", KeyCode.D);

        assertThat(received).containsExactly("d");
    }

    /// Presses keys in order, types a text, and releases them in reverse.
    private void press(String text, KeyCode... codes) {
        for (var code : codes) {
            down.add(code);
            fire(KeyEvent.KEY_PRESSED, code, code.isModifierKey() ? "" : text);
        }
        if (!text.isEmpty()) {
            fire(KeyEvent.KEY_TYPED, KeyCode.UNDEFINED, text);
        }
        for (var code : List.of(codes).reversed()) {
            down.remove(code);
            fire(KeyEvent.KEY_RELEASED, code, "");
        }
        assertThat(held).isEmpty();
    }

    private void fire(EventType<KeyEvent> type, KeyCode code, String text) {
        keys.handle(
                new KeyEvent(
                        type,
                        text,
                        text,
                        code,
                        down.contains(SHIFT),
                        down.contains(CONTROL),
                        down.contains(ALT) || down.contains(ALT_GRAPH),
                        down.contains(COMMAND)));
    }

    @Override
    public GuestLayout layout() {
        return GuestLayout.GERMAN;
    }

    @Override
    public void hold(Set<Integer> modifiers) {
        held = modifiers;
    }

    @Override
    public void type(Keystroke stroke) {
        received.add(stroke);
    }

    @Override
    public void type(String text) {
        received.add(text);
    }

    @Override
    public void leave() {
        received.add("left");
    }
}
