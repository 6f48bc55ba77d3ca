package dev.pileus.desktop;

import static javafx.scene.input.KeyCode.ALT;
import static javafx.scene.input.KeyCode.CONTROL;
import static javafx.scene.input.KeyCode.SHIFT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A program in a terminal receives for each key what xterm would send.
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class TerminalKeysIT {
    @TempDir private Path settings;

    @Test
    void sendsModifiersOnlyWithAKey(PileusCluster pileus) throws Exception {
        pileus.tidy();
        pileus.launch("web", "m1");
        try (var window = LiveConsole.on(pileus, settings, image -> !image.instances().isEmpty())) {
            window.act("instance.terminal", new Entity.Instance("default", "web"));
            var scene = FxThread.ask(() -> Window.getWindows().getLast().getScene());
            var terminal = ShownTerminal.in(scene);
            terminal.await(
                    "the focus",
                    _ -> FxThread.ask(() -> terminal.canvas().equals(scene.getFocusOwner())));
            terminal.type("stty raw -echo; echo ready$?; cat -v\n");
            terminal.await("cat", text -> text.contains("ready0"));

            press(terminal, "A", SHIFT, KeyCode.A);
            press(terminal, "f", CONTROL, KeyCode.F);
            press(terminal, "\\", CONTROL, KeyCode.BACK_SLASH);
            press(terminal, "b", ALT, KeyCode.B);
            press(terminal, "", CONTROL, KeyCode.LEFT);
            press(terminal, "", SHIFT, KeyCode.TAB);
            press(terminal, "@", KeyCode.ALT_GRAPH, KeyCode.Q);
            press(terminal, "e", CONTROL, ALT, KeyCode.E);
            press(terminal, "\r", KeyCode.ENTER);
            press(terminal, "j", CONTROL, KeyCode.J);

            terminal.await("the last key", text -> text.contains("^M"));
            assertThat(terminal.text().lines())
                    .map(String::strip)
                    .contains("A^F^\\^[b^[[1;5D^[[Z@^[^E^M");
        }
    }

    /// Presses keys one after the other, as a keyboard does; the last one types a text.
    private static void press(ShownTerminal terminal, String text, KeyCode... keys) {
        var down = List.of(keys);
        boolean shift = down.contains(SHIFT);
        boolean control = down.contains(CONTROL);
        boolean alt = down.contains(ALT);
        for (var key : down) {
            var event =
                    new KeyEvent(
                            KeyEvent.KEY_PRESSED,
                            "",
                            key.isModifierKey() ? "" : text,
                            key,
                            shift,
                            control,
                            alt,
                            false);
            Desktop.act(() -> terminal.canvas().fireEvent(event));
        }
        var typed =
                new KeyEvent(
                        KeyEvent.KEY_TYPED,
                        text,
                        "",
                        KeyCode.UNDEFINED,
                        shift,
                        control,
                        alt,
                        false);
        Desktop.act(() -> terminal.canvas().fireEvent(typed));
    }
}
