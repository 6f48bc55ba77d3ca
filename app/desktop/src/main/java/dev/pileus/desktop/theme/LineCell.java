package dev.pileus.desktop.theme;

import javafx.scene.Node;
import javafx.scene.control.ListCell;
import org.jspecify.annotations.Nullable;

/// A list cell that shows its item as one node. It takes the width of the list, so that a long text
/// is cut off instead of causing a scroll bar.
public abstract class LineCell<T> extends ListCell<T> {
    @SuppressWarnings("this-escape") // calls only a final setter
    protected LineCell() {
        setPrefWidth(0);
    }

    /// Returns the node for an item, and may set the cell's accessible text.
    protected abstract Node draw(T item);

    @Override
    protected void updateItem(@Nullable T item, boolean empty) {
        super.updateItem(item, empty);
        if (item == null || empty) {
            setGraphic(null);
            setAccessibleText(null);
        } else {
            setGraphic(draw(item));
        }
    }
}
