package dev.pileus.desktop.shell;

import dev.pileus.desktop.shell.ShellWindow.PaneSizes;
import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.geometry.Insets;
import javafx.geometry.Orientation;
import javafx.scene.control.SplitPane;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;

/// A pane at the right or lower edge of a [SplitPane]. Keeps the size in pixels to which its
/// divider was last dragged; a small window limits that size without changing it.
final class EdgePane {
    /// Height in pixels of the folded pane: one line, over which a notice fits.
    private static final double FOLDED = 44;

    /// The largest share of the split pane that the pane takes.
    private static final double LARGEST_SHARE = 0.7;

    private final SplitPane split;
    private final Region pane;
    private final double least;
    private final ReadOnlyDoubleWrapper nominal = new ReadOnlyDoubleWrapper();
    private double size;
    private double reserved;
    private boolean folded;
    private boolean dragging;

    /// Wraps the inspector or activity pane, and hides it until [#show] is called.
    EdgePane(SplitPane split, Region pane, double size) {
        this.split = split;
        this.pane = pane;
        this.least = isAcross() ? pane.getMinWidth() : pane.getMinHeight();
        this.size = Math.max(least, size);
        split.getItems().remove(pane);
        length().subscribe(_ -> place());
        split.addEventFilter(MouseEvent.MOUSE_PRESSED, this::beginDrag);
        split.addEventFilter(MouseEvent.MOUSE_RELEASED, _ -> endDrag());
    }

    /// Returns the chosen width or height in pixels, also while the pane is hidden or folded.
    double size() {
        return size;
    }

    /// Returns the size in pixels that the pane has while nothing is reserved.
    ReadOnlyDoubleProperty nominalSize() {
        return nominal.getReadOnlyProperty();
    }

    /// Keeps the lowest pixels of a pane at the lower edge empty. The pane grows only if its
    /// content would otherwise be smaller than its least size.
    void reserve(double height) {
        reserved = height;
        pane.setPadding(new Insets(0, 0, height, 0));
        place();
    }

    boolean isShown() {
        return split.getItems().contains(pane);
    }

    void show(boolean wanted) {
        if (!wanted) {
            split.getItems().remove(pane);
        } else if (!isShown()) {
            split.getItems().add(pane);
            place();
        }
    }

    /// Collapses a pane at the lower edge to one line, or expands it again.
    void fold(boolean wanted) {
        folded = wanted;
        place();
    }

    private void beginDrag(MouseEvent press) {
        dragging =
                !folded
                        && split.getChildrenUnmodifiable().stream()
                                .anyMatch(child ->
                                        child.getStyleClass().contains("split-pane-divider")
                                                && child.contains(
                                                        child.sceneToLocal(
                                                                press.getSceneX(),
                                                                press.getSceneY())));
        if (dragging) {
            limit(least, length().get() * LARGEST_SHARE);
        }
    }

    private void endDrag() {
        if (dragging) {
            dragging = false;
            split.layout();
            size = isAcross() ? pane.getWidth() : pane.getHeight();
            place();
        }
    }

    private void place() {
        double length = length().get();
        if (length <= 0) {
            return;
        }
        // The activity pane's default height would leave a low window too little room for the view.
        boolean usual = !isAcross() && size == PaneSizes.USUAL.activityHeight();
        double shown = folded ? FOLDED : Math.min(size, length * (usual ? 0.25 : LARGEST_SHARE));
        nominal.set(shown);
        if (reserved > 0) {
            shown = Math.max(shown, (folded ? FOLDED : least) + reserved);
        }
        limit(shown, shown);
        split.setDividerPosition(0, 1 - shown / length);
    }

    private void limit(double min, double max) {
        if (isAcross()) {
            pane.setMinWidth(min);
            pane.setMaxWidth(max);
        } else {
            pane.setMinHeight(min);
            pane.setMaxHeight(max);
        }
    }

    private ReadOnlyDoubleProperty length() {
        return isAcross() ? split.widthProperty() : split.heightProperty();
    }

    private boolean isAcross() {
        return split.getOrientation() == Orientation.HORIZONTAL;
    }
}
