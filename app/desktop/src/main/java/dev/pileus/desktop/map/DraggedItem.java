package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.Entity;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// One drag of a member's card or an instance's dot, from press to drop. The dragged node stays in
/// place while a chip with its name follows the pointer. Esc cancels the drag without any change.
///
/// A card from the maintenance tray is dragged back to the map; anything else is dragged away from
/// its place on the map.
final class DraggedItem {
    /// Pixels that the pointer must move before a press becomes a drag.
    private static final double THRESHOLD = 6;

    private static final double LABEL_WIDTH = 320;
    private static final Point2D BESIDE_POINTER = new Point2D(-14, -10);

    private final Entity subject;
    private final String member;
    private final String lane;
    private final boolean fromTray;
    private final Point2D start;
    private @Nullable Label picture;

    /// Records the press that may become a drag.
    ///
    /// @param member the dragged member, or the member that hosts the dragged instance
    /// @param lane the map lane of the card; empty for a card in the maintenance tray
    DraggedItem(Entity subject, String member, String lane, boolean fromTray, Point2D start) {
        this.subject = subject;
        this.member = member;
        this.lane = lane;
        this.fromTray = fromTray;
        this.start = start;
    }

    /// Returns the same item for a new drag, which begins at a point of the scene.
    DraggedItem pressedAgain(Point2D point) {
        return new DraggedItem(subject, member, lane, fromTray, point);
    }

    Entity subject() {
        return subject;
    }

    String member() {
        return member;
    }

    String lane() {
        return lane;
    }

    boolean fromTray() {
        return fromTray;
    }

    boolean isOfMember() {
        return subject.all().stream().allMatch(Entity.Member.class::isInstance);
    }

    boolean isMoving() {
        return picture != null;
    }

    boolean shouldBegin(Point2D scenePoint) {
        return picture == null && start.distance(scenePoint) >= THRESHOLD;
    }

    /// Adds a chip with the name of what is dragged to the topmost layer.
    void lift(Pane layer) {
        picture = Widgets.wrapped("", "drag-picture");
        picture.setMaxWidth(LABEL_WIDTH);
        picture.setMouseTransparent(true);
        layer.getChildren().add(picture);
        say("");
    }

    /// Shows the effect of a drop below an instance's name. The drop areas tell it for a member.
    void say(String sentence) {
        if (picture != null) {
            var name = subject.name();
            picture.setText(sentence.isEmpty() || isOfMember() ? name : name + "\n" + sentence);
            picture.applyCss();
            picture.autosize();
        }
    }

    /// Moves the drag image with the pointer, as far as it stays inside an area.
    ///
    /// @param area in scene coordinates
    void moveTo(Point2D scenePoint, Bounds area) {
        if (picture == null || picture.getParent() == null) {
            return;
        }
        var size = picture.getLayoutBounds();
        var x =
                Math.min(
                        scenePoint.getX() - BESIDE_POINTER.getX(),
                        area.getMaxX() - size.getWidth());
        var y = Math.max(scenePoint.getY() - BESIDE_POINTER.getY(), area.getMinY());
        var corner =
                picture.getParent()
                        .sceneToLocal(
                                Math.max(x, area.getMinX()),
                                Math.min(y, area.getMaxY() - size.getHeight()));
        picture.relocate(corner.getX(), corner.getY());
    }

    void end() {
        if (picture != null && picture.getParent() instanceof Pane layer) {
            layer.getChildren().remove(picture);
        }
        picture = null;
    }
}
