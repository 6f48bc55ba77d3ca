package dev.pileus.desktop.map;

import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.store.Entity;
import java.util.Optional;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.SnapshotParameters;
import javafx.scene.control.Label;
import javafx.scene.image.ImageView;
import javafx.scene.layout.Pane;
import javafx.scene.paint.Color;
import org.jspecify.annotations.Nullable;

/// One drag of a member's card or an instance's dot, from press to drop. The dragged node stays in
/// place while an image of it follows the pointer. Esc cancels the drag without any change.
///
/// A card from the maintenance tray is dragged back to the map; anything else is dragged away from
/// its place on the map.
final class DraggedItem {
    /// Pixels that the pointer must move before a press becomes a drag.
    private static final double THRESHOLD = 6;

    private static final double TILT = 3;
    private static final double SHRUNK = 0.55;
    private static final double LABEL_WIDTH = 320;
    private static final Point2D BESIDE_POINTER = new Point2D(-14, -10);

    private final Entity subject;
    private final String member;
    private final String lane;
    private final boolean fromTray;
    private final Point2D start;
    private @Nullable Node picture;
    private Point2D grip = Point2D.ZERO;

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

    /// Adds a snapshot of the card to the topmost layer as the drag image.
    void liftCard(Optional<? extends Node> card, Pane layer) {
        var view = new ImageView();
        card.ifPresent(shown -> {
            var parameters = new SnapshotParameters();
            parameters.setFill(Color.TRANSPARENT);
            parameters.setTransform(shown.getLocalToSceneTransform());
            view.setImage(shown.snapshot(parameters, null));
            var corner = shown.localToScene(shown.getLayoutBounds());
            grip = start.subtract(corner.getMinX(), corner.getMinY());
        });
        view.setRotate(TILT);
        lift(view, layer);
    }

    /// Uses the instance's name as the drag image, since a dot is too small to see under the
    /// pointer.
    void liftName(Pane layer) {
        grip = BESIDE_POINTER;
        var label = Widgets.wrapped("");
        label.setMaxWidth(LABEL_WIDTH);
        lift(label, layer);
        say("");
    }

    private void lift(Node lifted, Pane layer) {
        lifted.getStyleClass().add("drag-picture");
        lifted.setMouseTransparent(true);
        layer.getChildren().add(lifted);
        picture = lifted;
    }

    /// Shows the effect of a drop below the name in an instance's drag label.
    void say(String sentence) {
        if (picture instanceof Label label) {
            label.setText(sentence.isEmpty() ? subject.name() : subject.name() + "\n" + sentence);
            label.applyCss();
            label.autosize();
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
        var x = Math.min(scenePoint.getX() - grip.getX(), area.getMaxX() - size.getWidth());
        var y = Math.max(scenePoint.getY() - grip.getY(), area.getMinY());
        var corner =
                picture.getParent()
                        .sceneToLocal(
                                Math.max(x, area.getMinX()),
                                Math.min(y, area.getMaxY() - size.getHeight()));
        picture.relocate(corner.getX(), corner.getY());
        // Shrinks a member's drag image over the maintenance tray, where it would hide how many
        // instances the other members receive.
        var scale = isOfMember() && scenePoint.getY() > area.getMaxY() ? SHRUNK : 1;
        picture.setScaleX(scale);
        picture.setScaleY(scale);
        picture.setTranslateY(size.getHeight() * (1 - scale) / 2);
    }

    void end() {
        if (picture != null && picture.getParent() instanceof Pane layer) {
            layer.getChildren().remove(picture);
        }
        picture = null;
    }
}
