package dev.pileus.tooling;

import dev.pileus.desktop.ConsoleDriver;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.View;
import java.util.Comparator;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalDouble;
import javafx.animation.AnimationTimer;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ProgressBar;
import javafx.scene.input.MouseEvent;

/// Measures the time from the drop of a member on the tray until its plan can be read. The first
/// drop of a console counts, since an admin makes few. It runs no plan.
final class DropTime extends AnimationTimer {
    private static final double GOAL = 1.5;
    private static final double MILLION = 1e6;

    /// The frames between two steps of the gesture, in which the window follows.
    private static final int REST = 20;

    /// The frames after which a plan that has not appeared counts as missing.
    private static final int PATIENCE = 3600;

    /// A point in the heading of a card.
    private static final Point2D GRIP = new Point2D(60, 20);

    private final ConsoleDriver.Session session;
    private final OptionalDouble listing;
    private final Runnable next;
    private int frame;
    private long dropped;

    /// Creates the measurement.
    ///
    /// @param listing the milliseconds in which the stock client lists the instances, if known
    DropTime(ConsoleDriver.Session session, OptionalDouble listing, Runnable next) {
        this.session = session;
        this.listing = listing;
        this.next = next;
    }

    @Override
    public void handle(long now) {
        switch (++frame) {
            case 1 -> session.shell().views().show(View.Place.MAP);
            case REST -> ((ButtonBase) node("#zoom")).fire();
            case 2 * REST -> pickUp();
            case 3 * REST -> {
                dropped = System.nanoTime();
                onTray(MouseEvent.MOUSE_RELEASED);
            }
            case PATIENCE -> {
                stop();
                session.failed().accept("A drop on the tray has shown no plan");
            }
            default -> {
                if (frame > 3 * REST && isReadable()) {
                    finish((System.nanoTime() - dropped) / MILLION);
                }
            }
        }
    }

    /// Picks up the card whose heading is nearest to the middle, since others may be out of sight.
    private void pickUp() {
        var stage = node(".map-stage");
        var middle =
                stage.localToScene(
                        stage.getLayoutBounds().getCenterX(), stage.getLayoutBounds().getCenterY());
        var card =
                stage.lookupAll(".member-card").stream()
                        .filter(Node::isVisible)
                        .min(
                                Comparator.comparingDouble(
                                        shown -> shown.localToScene(GRIP).distance(middle)))
                        .orElseThrow();
        MouseInput.fire(card, MouseEvent.MOUSE_PRESSED, GRIP.getX(), GRIP.getY());
        onTray(MouseEvent.MOUSE_DRAGGED);
    }

    private void onTray(EventType<MouseEvent> type) {
        var tray = node("#maintenance-tray");
        MouseInput.fire(
                tray,
                type,
                tray.getLayoutBounds().getCenterX(),
                tray.getLayoutBounds().getCenterY());
    }

    /// Returns whether the previous frame has laid the plan out, and it waits for nothing.
    private boolean isReadable() {
        return session.scene().lookup("#plan-waiting") instanceof ProgressBar waiting
                && !waiting.isVisible()
                && !node("#plan-dialog").getLayoutBounds().isEmpty()
                && !((Parent) node("#plan-dialog")).isNeedsLayout();
    }

    private void finish(double millis) {
        stop();
        Measurement.say("drop to readable plan", millis, "ms");
        listing.ifPresent(stock -> {
            Measurement.say("  incus list --fast", stock, "ms");
            System.out.printf(
                    Locale.ROOT,
                    "%-24s %8.2f %-10s goal: %5.1f%s%n",
                    "  ratio",
                    millis / stock,
                    "",
                    GOAL,
                    millis / stock > GOAL ? ", missed" : "");
        });
        ((ButtonBase) node("#plan-cancel")).fire();
        FxThread.later(next);
    }

    private Node node(String selector) {
        return Objects.requireNonNull(session.scene().lookup(selector), selector);
    }
}
