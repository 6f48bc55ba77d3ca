package dev.pileus.desktop;

import static org.awaitility.Awaitility.await;

import com.sun.javafx.tk.Toolkit;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.FocusScroll;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;
import org.testfx.api.FxRobot;
import org.testfx.robot.Motion;
import org.testfx.service.query.PointQuery;
import org.testfx.util.NodeQueryUtils;

/// A robot that looks for things on JavaFX's thread, where nothing changes meanwhile, and waits for
/// them as users do. [FxRobot] looks from the test's thread and gives up at once.
public final class SceneRobot extends FxRobot {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Override
    public FxRobot clickOn(String query, Motion motion, MouseButton... buttons) {
        await(query + " can be seen").atMost(TIMEOUT).until(() -> placeOf(query).isPresent());
        Desktop.act(() -> lookup(query).queryAll().forEach(SceneRobot::scrollInDialog));
        return clickAt(() -> placeOf(query).orElseThrow(), buttons);
    }

    /// Scrolls a node of a dialog into sight, since dialogs do not grow with their content.
    static void scrollInDialog(Node node) {
        for (var parent = node.getParent(); parent != null; parent = parent.getParent()) {
            if (parent.getStyleClass().contains("dialog-card")) {
                parent.applyCss();
                parent.layout();
                FocusScroll.reveal(node);
                parent.layout();
            }
        }
    }

    /// Clicks something that can be pushed away, by a notice for example, before the mouse is
    /// there. The click is a single one, however soon it follows another at the same place.
    FxRobot clickAt(Supplier<Point2D> where, MouseButton... buttons) {
        var place = where.get();
        endClickSeries(place);
        moveTo(place);
        for (var now = where.get(); !now.equals(place); now = where.get()) {
            place = now;
            moveTo(place);
        }
        return clickOn(buttons);
    }

    /// Sends both clicks before the next frame. JavaFX times a double click by its frames, so on a
    /// busy machine [FxRobot] produces two single clicks. The layout between them lets a test
    /// notice a target that the first click pushes away.
    @Override
    public FxRobot doubleClickOn(PointQuery where, Motion motion, MouseButton... buttons) {
        var place = FxThread.ask(where::query);
        var button = buttons.length == 0 ? MouseButton.PRIMARY : buttons[0];
        endClickSeries(place);
        moveTo(place);
        Desktop.act(() -> {
            clickAndLayOut(button);
            clickAndLayOut(button);
        });
        Desktop.settle();
        return this;
    }

    private void clickAndLayOut(MouseButton button) {
        var mouse = robotContext().getBaseRobot();
        mouse.pressMouse(button);
        mouse.releaseMouse(button);
        for (var window : listWindows()) {
            var root = window.getScene().getRoot();
            root.applyCss();
            root.layout();
        }
    }

    /// JavaFX counts clicks at one place within half a second as a double click, whose second half
    /// wizards ignore. Moving the mouse away starts a new count.
    private void endClickSeries(Point2D place) {
        int radius = FxThread.ask(() -> Toolkit.getToolkit().getMultiClickMaxX());
        if (robotContext().getBaseRobot().retrieveMouse().distance(place) <= 2 * radius) {
            double step = 3 * radius + 1;
            moveTo(place.add(place.getX() > step ? -step : step, 0));
        }
    }

    /// Lets things be drawn before it drops what it holds.
    void drag(Point2D from, Point2D to) {
        moveTo(from).press(MouseButton.PRIMARY).moveTo(from.add(10, 10)).moveTo(to);
        Desktop.settle();
        release(MouseButton.PRIMARY);
        Desktop.settle();
    }

    private Optional<Point2D> placeOf(String query) {
        return FxThread.ask(() ->
                lookup(query)
                        .match(NodeQueryUtils.isVisible())
                        .tryQuery()
                        .map(node -> point(node).query()));
    }
}
