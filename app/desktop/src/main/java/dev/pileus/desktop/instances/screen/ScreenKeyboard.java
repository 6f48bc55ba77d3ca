package dev.pileus.desktop.instances.screen;

import dev.pileus.desktop.base.Workstation;
import dev.pileus.model.instances.spice.GuestInput;
import dev.pileus.model.instances.spice.GuestLayout;
import dev.pileus.model.instances.spice.Keystroke;
import dev.pileus.model.instances.spice.ScanCodes;
import dev.pileus.model.instances.spice.TypedText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import javafx.animation.PauseTransition;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.InputMethodRequests;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.util.Duration;

/// Types into the guest: the keys of the focused picture, and pasted texts.
final class ScreenKeyboard implements ScreenKeys.Target {

    private final GuestInput input;
    private final ScreenToolbar toolbar;
    private final Deque<Keystroke> pasted = new ArrayDeque<>();
    private final PauseTransition pause = new PauseTransition();

    ScreenKeyboard(GuestInput input, ScreenToolbar toolbar) {
        this.input = input;
        this.toolbar = toolbar;
        pause.setOnFinished(_ -> pasteNext());
    }

    /// Forwards the keys of a node, and releases them when it or its window loses the focus.
    void listen(Node node, Workstation workstation) {
        var keys = new ScreenKeys(workstation, this);
        node.addEventHandler(KeyEvent.ANY, keys::handle);
        node.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> keys.clicked());
        node.setInputMethodRequests(new Composition(node));
        node.setOnInputMethodTextChanged(event -> type(event.getCommitted()));
        node.focusedProperty()
                .subscribe(focused -> {
                    if (!focused) {
                        keys.reset();
                        input.releaseAll();
                    }
                });
    }

    @Override
    public GuestLayout layout() {
        return toolbar.guestLayout();
    }

    @Override
    public void hold(Set<Integer> modifiers) {
        input.hold(modifiers);
    }

    /// Types a key, unless it would land within a pasted text; Esc then stops that text.
    @Override
    public void type(Keystroke stroke) {
        if (!isPasting()) {
            input.type(stroke);
        } else if (stroke.key() == ScanCodes.ESCAPE) {
            stopPasting();
        }
    }

    @Override
    public void type(String text) {
        strokes(text).forEach(this::type);
    }

    @Override
    public void leave() {
        toolbar.takeFocus();
    }

    boolean isPasting() {
        return !pasted.isEmpty();
    }

    void paste(String text) {
        toolbar.clearWarning();
        pasted.addAll(strokes(text));
        pasteNext();
    }

    void stopPasting() {
        pause.stop();
        pasted.clear();
        toolbar.showPasting(false);
    }

    private void pasteNext() {
        if (isPasting()) {
            var stroke = pasted.remove();
            input.type(stroke);
            pause.setDuration(Duration.millis((double) stroke.pause().toMillis()));
            pause.playFromStart();
        }
        toolbar.showPasting(isPasting());
    }

    private List<Keystroke> strokes(String text) {
        return switch (TypedText.of(text, layout())) {
            case TypedText.Keys(var strokes) -> strokes;
            case TypedText.Refused(var reason) -> {
                toolbar.warn(reason);
                yield List.of();
            }
        };
    }

    /// Enables the local input method, without which dead keys type nothing.
    private record Composition(Node node) implements InputMethodRequests {
        @Override
        public Point2D getTextLocation(int offset) {
            return node.localToScreen(Point2D.ZERO);
        }

        @Override
        public int getLocationOffset(int x, int y) {
            return 0;
        }

        @Override
        public void cancelLatestCommittedText() {
            // Committed text is already in the guest.
        }

        @Override
        public String getSelectedText() {
            return "";
        }
    }
}
