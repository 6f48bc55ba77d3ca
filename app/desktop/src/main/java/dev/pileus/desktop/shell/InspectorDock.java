package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.util.Duration;

/// Opens and closes the inspector without disturbing a mouse gesture in the view: never while the
/// button is held, and not before a double click can end if its target would move or be covered.
final class InspectorDock {
    /// The default double click interval of Windows and macOS. JavaFX does not offer the system's.
    private static final Duration DOUBLE_CLICK = Duration.millis(500);

    /// The style class of a node that directs a second click to the target of the first, so that
    /// its content may move in between.
    private static final String TRACKS_CLICKS = "tracks-clicks";

    private final EdgePane pane;
    private final Region view;
    private final PauseTransition secondClick = new PauseTransition(DOUBLE_CLICK);
    private Node target;
    private double pointerX;
    private boolean pressed;
    private boolean wanted;

    InspectorDock(EdgePane pane, Region view, Lifetime lifetime) {
        this.pane = pane;
        this.view = view;
        this.target = view;
        view.addEventFilter(MouseEvent.MOUSE_PRESSED, this::press);
        view.addEventFilter(MouseEvent.MOUSE_RELEASED, this::release);
        // A menu or window that opens on the press receives the release instead of the view.
        view.addEventFilter(MouseEvent.MOUSE_MOVED, this::release);
        secondClick.setOnFinished(_ -> update());
        lifetime.atEnd(secondClick::stop);
    }

    /// Shows or hides the inspector as soon as that disturbs no gesture.
    void show(boolean nowWanted) {
        wanted = nowWanted;
        update();
    }

    private void press(MouseEvent event) {
        secondClick.stop();
        pressed = event.getButton() == MouseButton.PRIMARY;
        pointerX = event.getX();
        var clicked = event.getTarget() instanceof Node node ? node : view;
        target =
                Stream.iterate(clicked, Objects::nonNull, Node::getParent)
                        .filter(node -> node.getStyleClass().contains(TRACKS_CLICKS))
                        .findFirst()
                        .orElse(clicked);
        update();
    }

    private void release(MouseEvent event) {
        if (!pressed) {
            return;
        }
        if (event.getClickCount() == 1 && event.isStillSincePress()) {
            secondClick.playFromStart();
        }
        pressed = false;
        FxThread.later(this::update);
    }

    private void update() {
        if (pressed || wanted == pane.isShown()) {
            return;
        }
        if (secondClick.getStatus() != Animation.Status.RUNNING) {
            pane.show(wanted);
        } else if (wanted && pointerX < view.getWidth() - pane.size() - 1) {
            openUnlessTargetMoves();
        }
    }

    /// Tries the narrower layout, in which a text above the target may need another line.
    private void openUnlessTargetMoves() {
        double top = target.localToScene(0, 0).getY();
        showAndLayOut(true);
        if (target.localToScene(0, 0).getY() != top) {
            showAndLayOut(false);
        }
    }

    private void showAndLayOut(boolean shown) {
        pane.show(shown);
        var scene = view.getScene();
        if (scene != null) {
            scene.getRoot().applyCss();
            scene.getRoot().layout();
        }
    }
}
