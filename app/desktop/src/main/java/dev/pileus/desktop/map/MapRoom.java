package dev.pileus.desktop.map;

import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.geometry.Dimension2D;
import javafx.geometry.Rectangle2D;
import javafx.scene.control.ScrollBar;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;

/// The area for which the map is laid out. It includes the width of the inspector, so that cards
/// keep their design and size when that opens. A scroll bar leads to the covered part.
final class MapRoom {
    private static final double BAR_HEIGHT = 10;
    private static final double MARGIN = 16;

    private final Region stage;
    private final ScrollBar bar = new ScrollBar();
    private final ReadOnlyObjectWrapper<Dimension2D> size =
            new ReadOnlyObjectWrapper<>(new Dimension2D(0, 0));
    private DoubleSupplier inspectorWidth = () -> 0;
    private boolean besideInspector;

    /// The selected card that is still to be scrolled into view, in the unscrolled stage.
    private Supplier<Optional<Rectangle2D>> wanted = Optional::empty;

    MapRoom(Region stage) {
        this.stage = stage;
        bar.setId("map-scroll");
        bar.setManaged(false);
        bar.setMax(0);
        bar.setUnitIncrement(4 * MARGIN);
        bar.blockIncrementProperty().bind(bar.maxProperty());
        bar.visibleProperty().bind(bar.maxProperty().greaterThan(0).and(stage.visibleProperty()));
        bar.layoutXProperty().bind(stage.layoutXProperty());
        bar.layoutYProperty()
                .bind(stage.layoutYProperty().add(stage.heightProperty()).subtract(BAR_HEIGHT / 2));
        bar.valueProperty().subscribe((_, _) -> wanted = Optional::empty);
        stage.layoutBoundsProperty().subscribe((_, _) -> update());
        stage.addEventHandler(
                MouseEvent.MOUSE_EXITED,
                exit -> {
                    if (!exit.isPrimaryButtonDown()) {
                        revealWanted();
                    }
                });
    }

    ReadOnlyObjectProperty<Dimension2D> size() {
        return size.getReadOnlyProperty();
    }

    /// Returns the scroll bar, which belongs into the stage's parent. Its value is in pixels.
    ScrollBar bar() {
        return bar;
    }

    /// Sets the source of the width that the inspector takes, which is read when the stage resizes.
    void coverBy(DoubleSupplier width) {
        inspectorWidth = width;
    }

    /// Limits the room to what is visible, until the inspector closes.
    void uncover() {
        besideInspector = true;
        update();
    }

    void scroll(double pixels) {
        bar.setValue(Math.clamp(bar.getValue() + pixels, 0, bar.getMax()));
    }

    /// Scrolls to a card once that moves nothing under the pointer.
    void revealSoon(Supplier<Optional<Rectangle2D>> card) {
        wanted = card;
        if (!stage.isHover()) {
            revealWanted();
        }
    }

    /// Stops following the selected card, after the user has zoomed or panned beside the inspector.
    void cancelReveal() {
        if (bar.isVisible()) {
            wanted = Optional::empty;
        }
    }

    private void revealWanted() {
        if (bar.isVisible()) {
            wanted.get().ifPresent(this::reveal);
        }
    }

    private void reveal(Rectangle2D card) {
        double least = card.getMaxX() + MARGIN - stage.getWidth();
        scroll(Math.min(Math.max(bar.getValue(), least), card.getMinX() - MARGIN) - bar.getValue());
    }

    private void update() {
        double taken = Math.max(0, inspectorWidth.getAsDouble());
        besideInspector &= taken > 0;
        double covered = besideInspector ? 0 : taken;
        double width = stage.getWidth() + covered;
        bar.resize(stage.getWidth(), BAR_HEIGHT);
        bar.setMax(covered);
        bar.setVisibleAmount(covered * stage.getWidth() / Math.max(1, width));
        scroll(0);
        size.set(new Dimension2D(width, stage.getHeight()));
        revealSoon(wanted);
    }
}
