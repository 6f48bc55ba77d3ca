package dev.pileus.tooling;

import javafx.event.Event;
import javafx.event.EventType;
import javafx.geometry.Point3D;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.PickResult;

/// Sends mouse events to a window that has no display.
final class MouseInput {
    private MouseInput() {}

    /// Fires an event of the primary button at a point in the node's own coordinates.
    static void fire(Node node, EventType<MouseEvent> type, double x, double y) {
        var point = node.localToScene(x, y);
        Event.fireEvent(
                node,
                new MouseEvent(
                        type,
                        point.getX(),
                        point.getY(),
                        0,
                        0,
                        MouseButton.PRIMARY,
                        1,
                        false,
                        false,
                        false,
                        false,
                        true,
                        false,
                        false,
                        false,
                        false,
                        true,
                        new PickResult(node, new Point3D(x, y, 0), 0)));
    }
}
