package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.base.FxThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.event.EventHandler;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Dimension2D;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TabPane;
import javafx.scene.control.TableView;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.awaitility.core.ConditionTimeoutException;

/// A window in the hands of a test. What is asked and done happens on JavaFX's thread.
public abstract class TestWindow implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Stage stage = FxThread.ask(Stage::new);
    private final SceneRobot robot = new SceneRobot();

    protected final Stage stage() {
        return stage;
    }

    public final SceneRobot robot() {
        return robot;
    }

    public final Scene scene() {
        return stage.getScene();
    }

    @Override
    public abstract void close();

    /// Writes a picture of it, see [Desktop#photograph].
    public void photograph(String name) {
        Desktop.photograph(scene(), name);
    }

    /// Clicks as soon as there is something that can be clicked, and again where it has moved away
    /// under the mouse.
    public final void click(String selector) {
        var missed = new AtomicBoolean();
        EventHandler<MouseEvent> check =
                event -> {
                    if (isBeside(selector, event)) {
                        missed.set(true);
                    }
                };
        do {
            awaitClickable(selector);
            Desktop.act(() -> seen(selector).ifPresent(SceneRobot::scrollInDialog));
            missed.set(false);
            Desktop.act(() -> scene().addEventFilter(MouseEvent.MOUSE_PRESSED, check));
            Desktop.act(() -> scene().addEventFilter(MouseEvent.MOUSE_RELEASED, check));
            // by place: what is drawn again meanwhile is another node
            robot.clickAt(() -> middleOf(selector), MouseButton.PRIMARY);
            Desktop.settle();
            Desktop.act(() -> scene().removeEventFilter(MouseEvent.MOUSE_PRESSED, check));
            Desktop.act(() -> scene().removeEventFilter(MouseEvent.MOUSE_RELEASED, check));
        } while (missed.get());
    }

    /// What has gone has been clicked.
    private boolean isBeside(String selector, MouseEvent event) {
        return seen(selector)
                .map(node -> node.localToScreen(node.getLayoutBounds()))
                .filter(bounds -> !bounds.contains(event.getScreenX(), event.getScreenY()))
                .isPresent();
    }

    public final void awaitClickable(String selector) {
        awaitShown(
                selector + " can be clicked",
                () -> shows(selector) && !FxThread.ask(() -> node(selector).isDisabled()));
    }

    /// Long texts are pasted, as users do.
    public final void type(String selector, String text) {
        awaitShown(selector, () -> shows(selector));
        Desktop.act(() -> ((TextInputControl) node(selector)).setText(text));
        Desktop.settle();
    }

    /// Ticks a check box, also one that is scrolled out of view.
    public final void tick(String selector) {
        awaitClickable(selector);
        Desktop.act(() -> ((CheckBox) node(selector)).setSelected(true));
    }

    /// Picks one of the texts that a box offers.
    @SuppressWarnings("unchecked")
    public final void choose(String selector, String value) {
        awaitShown(selector, () -> shows(selector));
        Desktop.act(() -> ((ComboBox<String>) node(selector)).setValue(value));
        Desktop.settle();
    }

    /// Ticks columns in the menu of a table, so that they are shown at any width.
    public final void showColumns(String table, String... ids) {
        Desktop.act(() ->
                ((TableView<?>) node(table))
                        .getColumns().stream()
                                .filter(column -> List.of(ids).contains(column.getId()))
                                .forEach(column -> {
                                    column.setVisible(false);
                                    column.setVisible(true);
                                }));
    }

    /// Whether a selector finds something that can be seen.
    public boolean shows(String selector) {
        return FxThread.ask(() -> seen(selector).isPresent());
    }

    /// The node that a selector finds; rather one that can be seen.
    public final Node node(String selector) {
        return FxThread.ask(() ->
                seen(selector)
                        .or(() -> Optional.ofNullable(scene().lookup(selector)))
                        .orElseThrow(
                                () -> new AssertionError("Nothing in the window is " + selector)));
    }

    private Optional<Node> seen(String selector) {
        return scene().getRoot().lookupAll(selector).stream()
                .filter(TestWindow::isSeen)
                .findFirst();
    }

    private static boolean isSeen(Node node) {
        for (var at = node; at != null; at = at.getParent()) {
            if (!at.isVisible()) {
                return false;
            }
        }
        return true;
    }

    /// Where the middle of a node is on the screen.
    public final Point2D middleOf(String selector) {
        return FxThread.ask(() -> {
            // what has just been added may move everything else
            scene().getRoot().applyCss();
            scene().getRoot().layout();
            var node = node(selector);
            Bounds bounds = node.localToScreen(node.getLayoutBounds());
            return new Point2D(bounds.getCenterX(), bounds.getCenterY());
        });
    }

    /// Resizes the content, also below the window's minimum, which on a desktop includes the frame.
    public final void resize(double width, double height) {
        Desktop.act(() -> {
            stage.setMinWidth(0);
            stage.setMinHeight(0);
            stage.setWidth(width);
            stage.setHeight(height);
        });
        await().until(() -> FxThread.ask(() -> scene().getHeight() == height));
    }

    /// Fails if a text of one part of the window is cut, at 1100x700 or at 1440x900.
    public final void assertNothingCut(String selector) {
        assertThat(cutTexts(selector)).as("cut texts").isEmpty();
    }

    /// Returns the texts of one part of the window that are cut at 1100x700 or at 1440x900, and
    /// restores the window's size.
    public final List<String> cutTexts(String selector) {
        var before = FxThread.ask(() -> new Dimension2D(scene().getWidth(), scene().getHeight()));
        var cut = new ArrayList<String>();
        for (var size :
                List.of(
                        new Dimension2D(1100, 700),
                        new Dimension2D(1280, 720),
                        new Dimension2D(1440, 900))) {
            resize(size.getWidth(), size.getHeight());
            Desktop.settle();
            FxThread.ask(() -> CutTexts.in(node(selector)))
                    .forEach(text -> cut.add("at %.0f, %s".formatted(size.getWidth(), text)));
        }
        resize(before.getWidth(), before.getHeight());
        return cut;
    }

    /// Whether the open dialog, and each of its rows, lies within the window.
    public final boolean dialogFits() {
        Desktop.settle();
        return FxThread.ask(() -> {
            var card = (Parent) scene().lookup(".dialog-card");
            var window = new BoundingBox(0, 0, scene().getWidth(), scene().getHeight());
            return Stream.concat(Stream.of(card), card.getChildrenUnmodifiable().stream())
                    .filter(Node::isVisible)
                    .allMatch(node -> window.contains(node.localToScene(node.getLayoutBounds())));
        });
    }

    /// Whether a text stands somewhere in the window.
    public boolean says(String text) {
        return FxThread.ask(
                () -> said(scene().getRoot()).stream().anyMatch(one -> one.contains(text)));
    }

    /// Returns the texts within one part of the window.
    public List<String> saidIn(String selector) {
        return FxThread.ask(() -> said(scene().lookup(selector)));
    }

    public final void awaitSaid(String text) {
        awaitShown(text, () -> says(text));
    }

    /// The texts of all labels of a style within a node.
    List<String> texts(String selector, String style) {
        return FxThread.ask(() ->
                node(selector).lookupAll(style).stream()
                        .filter(Node::isVisible)
                        .map(label -> ((Labeled) label).getText())
                        .toList());
    }

    /// Opens a page of the inspector.
    void openTab(String id) {
        awaitShown("tab " + id, () -> shows(".inspector-tabs"));
        Desktop.act(() -> {
            var pane = (TabPane) node(".inspector-tabs");
            pane.getTabs().stream()
                    .filter(tab -> ("inspector-tab-" + id).equals(tab.getId()))
                    .forEach(pane.getSelectionModel()::select);
        });
        Desktop.settle();
    }

    private static List<String> said(Node within) {
        return within.lookupAll("*").stream()
                .filter(node -> node instanceof Labeled && isSeen(node))
                .map(node -> String.valueOf(((Labeled) node).getText()))
                .toList();
    }

    /// Waits until the window is as wanted. If it waits in vain, it leaves a picture and tells what
    /// the window says instead.
    protected final void awaitShown(String what, Callable<Boolean> condition) {
        try {
            await(what).atMost(TIMEOUT).until(condition);
        } catch (ConditionTimeoutException inVain) {
            photograph("unsaid");
            throw new AssertionError("Waited in vain for: " + what + "\n" + described(), inVain);
        }
    }

    private String described() {
        return FxThread.ask(() -> {
            var dialog = scene().lookup(".dialog-layer");
            var place = dialog != null && dialog.isVisible() ? dialog : scene().getRoot();
            return "Focus: "
                    + scene().getFocusOwner()
                    + "\nThe window says: "
                    + said(place).stream()
                            .filter(text -> !text.isBlank())
                            .collect(Collectors.joining(" | "));
        });
    }

    /// Picks an item of the menu that is open.
    void pick(String item) {
        awaitShown(item, () -> FxThread.ask(() -> fireIfOpen(item)));
        Desktop.settle();
    }

    /// Opens a menu and picks an item; again if the menu's row is replaced in between.
    public final void pick(String button, String item) {
        awaitShown(
                item,
                () -> {
                    click(button);
                    return FxThread.ask(() -> fireIfOpen(item));
                });
        Desktop.settle();
    }

    static Stream<MenuItem> withSubmenus(List<MenuItem> items) {
        return items.stream()
                .flatMap(item ->
                        item instanceof Menu menu ? menu.getItems().stream() : Stream.of(item));
    }

    private static boolean fireIfOpen(String id) {
        var item =
                Window.getWindows().stream()
                        .filter(ContextMenu.class::isInstance)
                        .flatMap(menu -> withSubmenus(((ContextMenu) menu).getItems()))
                        .filter(one -> id.equals(one.getId()))
                        .findFirst();
        item.ifPresent(one -> {
            one.getParentPopup().hide();
            one.fire();
        });
        return item.isPresent();
    }
}
