package dev.pileus.desktop.shell;

import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Gives a dialog one height for its whole life, so that its buttons stay in place.
///
/// A dialog that states a preferred height keeps it. Any other is measured when it opens, and gets
/// at least its minimum height. Later changes of content are absorbed by its body, which is the
/// child that always grows. A low window shrinks the dialog in either case.
final class DialogHeight {
    /// The spare pixels of a scrolling body, for a note, an error or a field that appears later.
    private static final double RESERVE = 96;

    private DialogHeight() {}

    /// Fixes the height of a dialog that has been given its width.
    static void fix(VBox card) {
        if (card.getPrefHeight() == Region.USE_COMPUTED_SIZE) {
            card.layout();
            card.setPrefHeight(Math.max(card.getMinHeight(), card.getHeight() + shortfall(card)));
        }
        card.setMinHeight(0);
        for (var child : card.getChildren()) {
            if (child instanceof Region body && VBox.getVgrow(body) == Priority.ALWAYS) {
                body.setPrefHeight(0);
            }
        }
    }

    /// Returns the pixels that the body lacks; negative if it has too many. A scroll pane's own
    /// preferred height ignores the wrapping of its texts.
    private static double shortfall(Node card) {
        if (card.lookup(".dialog-scroll") instanceof ScrollPane scroll) {
            return scroll.getContent().getLayoutBounds().getHeight() + RESERVE - scroll.getHeight();
        }
        return 0;
    }
}
