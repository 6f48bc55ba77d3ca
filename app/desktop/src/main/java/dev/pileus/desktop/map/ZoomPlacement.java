package dev.pileus.desktop.map;

import dev.pileus.desktop.base.FxThread;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.layout.HBox;

/// Moves the zoom buttons below the map while the toolbar is too narrow for them.
///
/// @param maintain the button for the rolling maintenance, which shrinks to its icon first
/// @param balance the button that moves below the map as well, once the toolbar is narrow
/// @param add a button whose appearance takes room in the toolbar
record ZoomPlacement(
        HBox toolbar, HBox footer, HBox zooming, Button maintain, Button balance, Node add) {
    /// The width that the toolbar must have to spare before it takes the zoom buttons back.
    private static final double SPARE = 48;

    /// The toolbar's width below which the button for the rolling maintenance shows only its icon.
    private static final double NARROW = 760;

    void install() {
        toolbar.widthProperty().subscribe(() -> FxThread.later(this::place));
        add.visibleProperty().subscribe(() -> FxThread.later(this::place));
    }

    private void place() {
        maintain.setContentDisplay(
                toolbar.getWidth() < NARROW
                        ? ContentDisplay.GRAPHIC_ONLY
                        : ContentDisplay.TEXT_ONLY);
        var home = toolbar.getWidth() < NARROW ? footer : toolbar;
        if (!home.getChildren().contains(balance)) {
            int at = home.getChildren().indexOf(maintain);
            home.getChildren().add(at < 0 ? 1 : at, balance);
        }
        boolean above = toolbar.getChildren().contains(zooming);
        var needed = toolbar.prefWidth(-1) + (above ? 0 : zooming.prefWidth(-1) + SPARE);
        if (above && needed > toolbar.getWidth()) {
            footer.getChildren().add(zooming);
        } else if (!above && needed <= toolbar.getWidth()) {
            int at = toolbar.getChildren().indexOf(home.equals(toolbar) ? balance : maintain);
            toolbar.getChildren().add(at, zooming);
        }
    }
}
