package dev.pileus.desktop.map;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.geometry.Dimension2D;
import javafx.scene.Scene;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;

/// The size for which the map is laid out. After a click on the map it stays as it was until the
/// pointer leaves, so that the inspector opens without moving the cards.
final class HeldSize {
    private final Region stage;
    private final ReadOnlyObjectWrapper<Dimension2D> size =
            new ReadOnlyObjectWrapper<>(new Dimension2D(0, 0));
    private boolean held;

    HeldSize(Region stage) {
        this.stage = stage;
        stage.layoutBoundsProperty().subscribe(_ -> update());
        stage.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> held = true);
        stage.addEventHandler(MouseEvent.MOUSE_EXITED, _ -> release());
        stage.sceneProperty().flatMap(Scene::widthProperty).subscribe(_ -> release());
    }

    ReadOnlyObjectProperty<Dimension2D> size() {
        return size.getReadOnlyProperty();
    }

    /// Follows the real size again.
    void release() {
        held = false;
        update();
    }

    private void update() {
        if (!held || stage.getWidth() >= size.get().getWidth()) {
            size.set(new Dimension2D(stage.getWidth(), stage.getHeight()));
        }
    }
}
