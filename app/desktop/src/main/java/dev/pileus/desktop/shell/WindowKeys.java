package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Workstation;
import dev.pileus.desktop.shell.WindowNotice.Choice.Role;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import java.util.List;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.scene.Scene;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// Handles window-wide shortcuts: Ctrl+K searches, Ctrl+1 to 9 show views, Ctrl+I and Ctrl+J toggle
/// the inspector and the activity pane, Ctrl+Z undoes the last undoable change, and actions bring
/// their own. All are disabled while a dialog is open. On a Mac, Cmd replaces Ctrl.
final class WindowKeys {
    private static final List<KeyCode> DIGITS =
            List.of(
                    KeyCode.DIGIT1,
                    KeyCode.DIGIT2,
                    KeyCode.DIGIT3,
                    KeyCode.DIGIT4,
                    KeyCode.DIGIT5,
                    KeyCode.DIGIT6,
                    KeyCode.DIGIT7,
                    KeyCode.DIGIT8,
                    KeyCode.DIGIT9);

    private final Shell shell;
    private final Scene scene;
    private final Workstation workstation;

    WindowKeys(Shell shell, Scene scene) {
        this.shell = shell;
        this.scene = scene;
        this.workstation = shell.look().workstation();
    }

    void install() {
        scene.addEventHandler(KeyEvent.KEY_PRESSED, this::pressed);
    }

    private void pressed(KeyEvent key) {
        if (shell.dialog().get().isEmpty() && (navigates(key) || acts(key))) {
            key.consume();
        }
    }

    private boolean navigates(KeyEvent key) {
        if (!workstation.isShortcutDown(key)) {
            return false;
        }

        return switch (key.getCode()) {
            case K -> searches();
            case I -> toggle(shell.inspectorOpen());
            case J -> toggle(shell.activityOpen());
            case Z -> undoes();
            default -> showsView(DIGITS.indexOf(key.getCode()));
        };
    }

    /// Moves the focus into the search field.
    boolean searches() {
        if (scene.lookup("#search") instanceof TextField search) {
            search.requestFocus();
            search.selectAll();
            return true;
        }
        return false;
    }

    private static boolean toggle(BooleanProperty open) {
        open.set(!open.get());
        return true;
    }

    /// Runs the Undo choice of the newest notice that has one. Text fields handle Ctrl+Z
    /// themselves.
    boolean undoes() {
        for (var notice : shell.notices().reversed()) {
            for (var choice : notice.choices()) {
                if (choice.role() == Role.UNDO) {
                    shell.notices().remove(notice);
                    choice.run().run();
                    return true;
                }
            }
        }
        return false;
    }

    boolean showsView(int index) {
        var views = shell.views().entries();
        if (index < 0 || index >= views.size()) {
            return false;
        }
        shell.views().show(views.get(index).place());
        // Moves the focus into the view, even if that view was already shown.
        FxThread.later(() -> KeyboardHome.focus(scene));
        return true;
    }

    /// Runs the action bound to a key. In a text field, only keys with the shortcut modifier count.
    private boolean acts(KeyEvent key) {
        boolean typing = scene.getFocusOwner() instanceof TextInputControl;
        if (typing && !workstation.isShortcutDown(key)) {
            return false;
        }
        return targets().anyMatch(target -> acts(key, target));
    }

    private Stream<Subject> targets() {
        return Stream.concat(
                shell.selection().entity().get().stream(), Stream.of(new Entity.Console()));
    }

    private boolean acts(KeyEvent key, Subject target) {
        var action =
                shell.actions().all().stream()
                        .filter(one -> isFor(one, key) && one.offered().test(target))
                        .findFirst();
        action.ifPresent(offered -> shell.perform(offered, target));
        return action.isPresent();
    }

    private boolean isFor(Action action, KeyEvent key) {
        return action.keys().filter(keys -> workstation.matches(keys, key)).isPresent();
    }
}
