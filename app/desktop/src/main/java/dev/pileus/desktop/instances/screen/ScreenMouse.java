package dev.pileus.desktop.instances.screen;

import dev.pileus.model.instances.spice.GuestInput;
import java.util.Optional;
import javafx.geometry.Point2D;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.robot.Robot;

/// Forwards the mouse. A guest with a tablet gets positions. Any other gets distances, once a click
/// has captured the pointer, which is then hidden and kept near the centre of the view.
final class ScreenMouse {
    private final ScreenPicture picture;
    private final Node viewport;
    private final GuestInput input;
    private boolean captured;
    private boolean recentring;
    private Point2D last = Point2D.ZERO;
    private double scrolled;

    ScreenMouse(ScreenPicture picture, Node viewport, GuestInput input) {
        this.picture = picture;
        this.viewport = viewport;
        this.input = input;
        picture.setOnMouseMoved(this::moved);
        picture.setOnMouseDragged(this::moved);
        picture.setOnMouseExited(this::moved);
        picture.setOnMousePressed(this::pressed);
        picture.setOnMouseReleased(event -> button(event).ifPresent(input::release));
        picture.setOnScroll(this::scroll);
    }

    void endCapture() {
        captured = false;
        recentring = false;
        picture.setCursor(null);
    }

    private void pressed(MouseEvent event) {
        event.consume(); // the scroll pane would take the focus
        picture.requestFocus();
        if (captured || (input.isAbsolute() && picture.isOnPicture(event.getX(), event.getY()))) {
            moved(event);
            button(event).ifPresent(input::press);
        } else if (!input.isAbsolute()) {
            captured = true;
            last = position(event);
            picture.setCursor(Cursor.NONE);
        }
    }

    private void moved(MouseEvent event) {
        if (input.isAbsolute()) {
            var pixel = picture.toGuest(event.getX(), event.getY());
            input.moveTo((int) pixel.getX(), (int) pixel.getY());
        } else if (captured) {
            moveRelative(position(event));
        }
    }

    /// Recognises the jump to the centre by where it lands: earlier events may still be queued, and
    /// some systems refuse to move the pointer.
    private void moveRelative(Point2D now) {
        var area = viewport.localToScreen(viewport.getLayoutBounds());
        var centre = new Point2D(Math.rint(area.getCenterX()), Math.rint(area.getCenterY()));
        if (recentring && now.distance(centre) < now.distance(last)) {
            recentring = false;
            last = centre;
        }
        if (!now.equals(last)) {
            input.moveBy((int) (now.getX() - last.getX()), (int) (now.getY() - last.getY()));
        }
        last = now;
        if (!recentring && now.distance(centre) > Math.min(area.getWidth(), area.getHeight()) / 4) {
            recentring = true;
            new Robot().mouseMove(centre);
        }
    }

    /// Adds up the small distances of a touchpad to steps of a wheel.
    private void scroll(ScrollEvent event) {
        if (!picture.isFocused()) {
            return;
        }
        event.consume();
        scrolled += event.getDeltaY() / Math.max(event.getMultiplierY(), 10);
        while (Math.abs(scrolled) >= 1) {
            var step = scrolled > 0 ? GuestInput.Button.WHEEL_UP : GuestInput.Button.WHEEL_DOWN;
            input.press(step);
            input.release(step);
            scrolled -= Math.signum(scrolled);
        }
    }

    private static Point2D position(MouseEvent event) {
        return new Point2D(Math.rint(event.getScreenX()), Math.rint(event.getScreenY()));
    }

    private static Optional<GuestInput.Button> button(MouseEvent event) {
        return switch (event.getButton()) {
            case PRIMARY -> Optional.of(GuestInput.Button.LEFT);
            case MIDDLE -> Optional.of(GuestInput.Button.MIDDLE);
            case SECONDARY -> Optional.of(GuestInput.Button.RIGHT);
            default -> Optional.empty();
        };
    }
}
