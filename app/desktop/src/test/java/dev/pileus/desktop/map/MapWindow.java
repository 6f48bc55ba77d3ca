package dev.pileus.desktop.map;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.map.MapActions.LaneMode;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.util.List;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.text.Text;
import javafx.stage.Stage;

/// The map alone in a window, without a cluster.
final class MapWindow implements AutoCloseable {
    final Lifetime lifetime = new Lifetime();
    final NotedActions actions = new NotedActions();
    final Actions menu = new Actions();
    final ObjectProperty<LaneMode> lanes = new SimpleObjectProperty<>(LaneMode.FAILURE_DOMAINS);
    private final Stage stage = FxThread.ask(Stage::new);
    private final MapController map;

    MapWindow() {
        this(Language.ENGLISH, Theme.LIGHT, 904, 582);
    }

    MapWindow(Language language, Theme theme, double width, double height) {
        var messages = new Messages(language, Desktop.CLOCK);
        map =
                FxThread.ask(() -> {
                    var look = new Look(theme, language);
                    var made = new MapController(messages, look, actions, menu, lanes, lifetime);
                    var scene = new Scene(Screens.MAP_VIEW.open(messages, made), width, height);
                    look.dress(scene, lifetime);
                    stage.setScene(scene);
                    stage.show();
                    return made;
                });
    }

    Scene scene() {
        return stage.getScene();
    }

    void show(ClusterImage image) {
        Desktop.act(() -> map.show(image));
        Desktop.settle();
    }

    MapDump.Card dumped(String member) {
        return FxThread.ask(() -> map.dump(new MapDump.Pills("", ""))).cards().stream()
                .filter(card -> card.name().equals(member))
                .findFirst()
                .orElseThrow();
    }

    void photograph(String name) {
        Desktop.photograph(scene(), name);
    }

    /// Returns the texts of the visible labels and text shapes that match a selector.
    List<String> texts(String selector) {
        return FxThread.ask(() ->
                scene().getRoot().lookupAll(selector).stream()
                        .filter(MapWindow::isShown)
                        .map(node ->
                                node instanceof Text text
                                        ? text.getText()
                                        : ((Labeled) node).getText())
                        .toList());
    }

    boolean shows(String selector) {
        return FxThread.ask(
                () -> scene().getRoot().lookupAll(selector).stream().anyMatch(MapWindow::isShown));
    }

    private static boolean isShown(Node node) {
        return node.isVisible() && (node.getParent() == null || isShown(node.getParent()));
    }

    /// Returns the bounds of a node on the screen.
    Bounds bounds(String selector) {
        return FxThread.ask(() -> {
            var node = scene().lookup(selector);
            return node.localToScreen(node.getLayoutBounds());
        });
    }

    Point2D middleOf(String selector) {
        var bounds = bounds(selector);
        return new Point2D(bounds.getCenterX(), bounds.getCenterY());
    }

    Point2D onCard(String member, double x, double y) {
        return FxThread.ask(() -> scene().lookup("#card-" + member).localToScreen(x, y));
    }

    List<String> asked() {
        return FxThread.ask(() -> List.copyOf(actions.asked()));
    }

    @Override
    public void close() {
        FxThread.run(() -> {
            lifetime.close();
            stage.close();
        });
    }
}
