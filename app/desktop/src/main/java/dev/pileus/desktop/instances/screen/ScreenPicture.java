package dev.pileus.desktop.instances.screen;

import dev.pileus.model.instances.spice.GuestCursor;
import dev.pileus.model.instances.spice.PixelArea;
import javafx.geometry.Point2D;
import javafx.scene.Cursor;
import javafx.scene.image.ImageView;
import javafx.scene.image.PixelFormat;
import javafx.scene.image.WritableImage;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;

/// Draws the guest's picture and cursor in its centre, reduced to fit or pixel for pixel.
final class ScreenPicture extends Region {
    private final ImageView view = new ImageView();
    private final ImageView overlay = new ImageView();
    private WritableImage image = new WritableImage(1, 1);
    private GuestCursor cursor = GuestCursor.UNSET;
    private Point2D pointer = Point2D.ZERO;
    private boolean absolute;
    private boolean actualSize;

    ScreenPicture() {
        setId("screen");
        view.setId("screen-picture");
        overlay.setId("screen-cursor");
        overlay.setMouseTransparent(true);
        overlay.setManaged(false);
        getChildren().addAll(view, overlay);
        var clip = new Rectangle();
        clip.widthProperty().bind(widthProperty());
        clip.heightProperty().bind(heightProperty());
        setClip(clip);
        setPickOnBounds(true);
        addEventHandler(
                MouseEvent.ANY,
                event -> {
                    pointer = new Point2D(event.getX(), event.getY());
                    placeOverlay();
                });
        view.hoverProperty().subscribe(() -> placeOverlay());
    }

    boolean hasPicture() {
        return view.getImage() != null;
    }

    void setActualSize(boolean actualSize) {
        this.actualSize = actualSize;
        double width = actualSize ? image.getWidth() : 0;
        double height = actualSize ? image.getHeight() : 0;
        setMinSize(width, height);
        setPrefSize(width, height);
    }

    void paint(PixelArea bounds, int[] pixels, PixelArea changed) {
        if (bounds.isEmpty()) {
            view.setImage(null);
            return;
        }
        if (bounds.width() != (int) image.getWidth()
                || bounds.height() != (int) image.getHeight()) {
            image = new WritableImage(bounds.width(), bounds.height());
            setActualSize(actualSize);
            requestLayout();
        }
        view.setImage(image);
        if (!changed.isEmpty()) {
            image.getPixelWriter()
                    .setPixels(
                            changed.left(),
                            changed.top(),
                            changed.width(),
                            changed.height(),
                            PixelFormat.getIntArgbPreInstance(),
                            pixels,
                            changed.top() * bounds.width() + changed.left(),
                            bounds.width());
        }
    }

    /// Draws the cursor in place of the local pointer if that is absolute, and otherwise where the
    /// guest has put it. An `ImageCursor` would be scaled to a size that the system prefers.
    void showCursor(GuestCursor now, boolean absolute) {
        if (!now.shape().equals(cursor.shape())) {
            overlay.setImage(now.shape().map(ScreenPicture::draw).orElse(null));
        }
        cursor = now;
        this.absolute = absolute;
        view.setCursor(absolute && now.shape().isPresent() ? Cursor.NONE : null);
        placeOverlay();
    }

    private static WritableImage draw(GuestCursor.Shape shape) {
        var drawn = new WritableImage(shape.width(), shape.height());
        drawn.getPixelWriter()
                .setPixels(
                        0,
                        0,
                        shape.width(),
                        shape.height(),
                        PixelFormat.getIntArgbPreInstance(),
                        shape.pixels(),
                        shape.width());
        return drawn;
    }

    /// Returns whether a point of this node is on the picture, and not on the margin around it.
    boolean isOnPicture(double x, double y) {
        return view.getBoundsInParent().contains(x, y);
    }

    /// Returns the guest's pixel that is nearest to a point of this node.
    Point2D toGuest(double x, double y) {
        return new Point2D(
                Math.clamp((x - view.getX()) / scale(), 0, image.getWidth() - 1),
                Math.clamp((y - view.getY()) / scale(), 0, image.getHeight() - 1));
    }

    private double scale() {
        return Math.min(
                1, Math.min(getWidth() / image.getWidth(), getHeight() / image.getHeight()));
    }

    @Override
    protected void layoutChildren() {
        view.setFitWidth(image.getWidth() * scale());
        view.setFitHeight(image.getHeight() * scale());
        view.setX(snapPositionX((getWidth() - view.getFitWidth()) / 2));
        view.setY(snapPositionY((getHeight() - view.getFitHeight()) / 2));
        placeOverlay();
    }

    private void placeOverlay() {
        var hotSpot =
                absolute
                        ? pointer
                        : new Point2D(
                                view.getX() + cursor.x() * scale(),
                                view.getY() + cursor.y() * scale());
        overlay.setVisible(cursor.visible() && (!absolute || view.isHover()));
        cursor.shape()
                .ifPresent(shape -> {
                    overlay.setX(hotSpot.getX() - shape.hotX());
                    overlay.setY(hotSpot.getY() - shape.hotY());
                });
    }
}
