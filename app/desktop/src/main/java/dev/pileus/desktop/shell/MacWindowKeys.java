package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.Workstation;
import javafx.scene.input.KeyEvent;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;

/// Handles the keys that every window has on a Mac: Cmd+Q quits, Cmd+W closes, Cmd+M minimizes.
public final class MacWindowKeys {
    private MacWindowKeys() {}

    /// Installs the keys as a filter, since an editable combo box would keep Cmd+Q from the
    /// application menu. Does nothing on other systems.
    public static void install(Stage stage, Shell shell) {
        if (shell.look().workstation() == Workstation.MAC) {
            stage.addEventFilter(KeyEvent.KEY_PRESSED, key -> pressed(key, stage, shell));
        }
    }

    private static void pressed(KeyEvent key, Stage stage, Shell shell) {
        if (!key.isMetaDown() || key.isShiftDown() || key.isControlDown() || key.isAltDown()) {
            return;
        }
        switch (key.getCode()) {
            case Q -> shell.unfinished().quit();
            case W -> stage.fireEvent(new WindowEvent(stage, WindowEvent.WINDOW_CLOSE_REQUEST));
            case M -> stage.setIconified(true);
            default -> {
                return;
            }
        }
        key.consume();
    }
}
