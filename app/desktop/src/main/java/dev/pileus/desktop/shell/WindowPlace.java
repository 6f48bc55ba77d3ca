package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.FxThread;
import java.util.Comparator;
import java.util.List;
import javafx.geometry.Rectangle2D;
import javafx.stage.Screen;
import javafx.stage.Stage;

/// A window's position and size, in points of the screen. Without a position (NaN) it is centred.
public record WindowPlace(double x, double y, double width, double height, boolean maximized) {
    /// The main window's place at the first start.
    static final WindowPlace USUAL = centred(1440, 900);

    public static WindowPlace centred(double width, double height) {
        return new WindowPlace(Double.NaN, Double.NaN, width, height, false);
    }

    static WindowPlace of(Stage stage) {
        return new WindowPlace(
                stage.getX(),
                stage.getY(),
                stage.getWidth(),
                stage.getHeight(),
                stage.isMaximized());
    }

    /// Places a stage within a screen, and lowers its minimum size if that exceeds the screen.
    /// Without a display only the size is set, since a picture need not fit anywhere.
    public void apply(Stage stage) {
        if (FxThread.drawsInMemory()) {
            resize(stage);
            return;
        }
        var screen =
                screen(
                        Screen.getPrimary().getVisualBounds(),
                        Screen.getScreens().stream().map(Screen::getVisualBounds).toList());
        stage.setMinWidth(Math.min(stage.getMinWidth(), screen.getWidth()));
        stage.setMinHeight(Math.min(stage.getMinHeight(), screen.getHeight()));
        var fitted = atLeast(stage.getMinWidth(), stage.getMinHeight()).within(screen);
        stage.setX(fitted.x);
        stage.setY(fitted.y);
        fitted.resize(stage);
    }

    /// Returns the screen that shows most of the window, or `primary` if none shows any.
    Rectangle2D screen(Rectangle2D primary, List<Rectangle2D> screens) {
        return screens.stream()
                .filter(screen -> overlap(screen) > 0)
                .max(Comparator.comparingDouble(this::overlap))
                .orElse(primary);
    }

    /// Shrinks and moves the window just enough to fit a screen; centres it if it lies elsewhere.
    WindowPlace within(Rectangle2D screen) {
        double wide = Math.min(width, screen.getWidth());
        double high = Math.min(height, screen.getHeight());
        double spareX = screen.getWidth() - wide;
        double spareY = screen.getHeight() - high;
        boolean visible = overlap(screen) > 0;
        double left = visible ? Math.clamp(x - screen.getMinX(), 0, spareX) : spareX / 2;
        double top = visible ? Math.clamp(y - screen.getMinY(), 0, spareY) : spareY / 2;
        return new WindowPlace(
                screen.getMinX() + left, screen.getMinY() + top, wide, high, maximized);
    }

    /// Enlarges the window to a minimum size, which also replaces a size that is NaN.
    WindowPlace atLeast(double wide, double high) {
        return new WindowPlace(
                x, y, width > wide ? width : wide, height > high ? height : high, maximized);
    }

    private double overlap(Rectangle2D screen) {
        double across = Math.min(x + width, screen.getMaxX()) - Math.max(x, screen.getMinX());
        double down = Math.min(y + height, screen.getMaxY()) - Math.max(y, screen.getMinY());
        return across > 0 && down > 0 ? across * down : 0;
    }

    private void resize(Stage stage) {
        stage.setWidth(width);
        stage.setHeight(height);
        stage.setMaximized(maximized);
    }
}
