package dev.pileus.desktop.wizards;

import javafx.scene.TraversalDirection;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;

/// A text area for a token, which wraps one long line. Tab and Enter behave as in a single-line
/// field.
final class TokenArea extends TextArea {
    private static final int ROWS = 5;

    /// Creates an empty text area for a token.
    ///
    /// @param enter runs when the user presses Enter
    TokenArea(Runnable enter) {
        setPrefRowCount(ROWS);
        setMinHeight(48);
        setWrapText(true);
        getStyleClass().add("mono");
        addEventFilter(
                KeyEvent.KEY_PRESSED,
                key -> {
                    if (key.getCode() == KeyCode.TAB) {
                        requestFocusTraversal(
                                key.isShiftDown()
                                        ? TraversalDirection.PREVIOUS
                                        : TraversalDirection.NEXT);
                        key.consume();
                    } else if (key.getCode() == KeyCode.ENTER) {
                        enter.run();
                        key.consume();
                    }
                });
    }
}
