package dev.pileus.desktop;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TabPane;
import javafx.scene.control.TableView;
import javafx.scene.text.Text;

/// Finds the texts of a scene that cannot be read in full: those that end in an ellipsis, and those
/// that reach beyond the side of a table, a scroll pane, a row of tabs or the window.
public final class CutTexts {
    /// The style class of free text of any length, which may be shortened if a tooltip has it.
    private static final String FREE_TEXT = "excerpt";

    private CutTexts() {}

    /// Describes each cut text below a node. FX thread only.
    public static List<String> in(Node root) {
        return within(root, boundsOf(root)).distinct().toList();
    }

    private static Stream<String> within(Node node, Bounds frame) {
        if (!node.isVisible() || !(node instanceof Parent parent)) {
            return Stream.empty();
        }
        var inner = clips(node) ? boundsOf(node) : frame;
        return Stream.concat(
                node instanceof Labeled label ? fault(label, frame).stream() : Stream.empty(),
                parent.getChildrenUnmodifiable().stream().flatMap(child -> within(child, inner)));
    }

    private static boolean clips(Node node) {
        return node instanceof TableView || node instanceof ScrollPane || node instanceof TabPane;
    }

    private static Optional<String> fault(Labeled label, Bounds frame) {
        if (label.getText() == null
                || label.getText().isBlank()
                || label.getContentDisplay() == ContentDisplay.GRAPHIC_ONLY) {
            return Optional.empty();
        }
        var name = "“%s” %s".formatted(label.getText(), label.getStyleClass());
        if (isShortened(label) && !isExcerpt(label)) {
            return Optional.of("shortened: " + name);
        }
        var bounds = boundsOf(label);
        return bounds.getMinX() < frame.getMinX() - 1 || bounds.getMaxX() > frame.getMaxX() + 1
                ? Optional.of("beyond the edge: " + name)
                : Optional.empty();
    }

    /// Also compares the drawn text, since JavaFX reports a text that is narrower than the ellipsis
    /// as truncated.
    private static boolean isShortened(Labeled label) {
        return label.isTextTruncated()
                && label.getChildrenUnmodifiable().stream()
                        .noneMatch(child ->
                                child instanceof Text drawn
                                        && drawn.getText().equals(label.getText()));
    }

    private static boolean isExcerpt(Labeled label) {
        return label.getTooltip() != null && label.getStyleClass().contains(FREE_TEXT);
    }

    private static Bounds boundsOf(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }
}
