package dev.pileus.desktop.shell;

import dev.pileus.desktop.base.Lifetime;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.ScrollPane;

/// Scrolls the focused control of a page into sight, in every scroll pane around it.
public final class FocusScroll {
    private FocusScroll() {}

    public static void follow(Node page, Lifetime shown) {
        var owner = page.sceneProperty().flatMap(Scene::focusOwnerProperty);
        var following =
                owner.subscribe((_, focused) -> {
                    if (focused != null && focused.isFocusVisible()) {
                        reveal(focused);
                    }
                });
        shown.atEnd(following::unsubscribe);
    }

    /// Scrolls a node into sight; of one that is too high, its top.
    public static void reveal(Node node) {
        for (var parent = node.getParent(); parent != null; parent = parent.getParent()) {
            if (parent instanceof ScrollPane scroll) {
                var content = scroll.getContent();
                var place = content.sceneToLocal(node.localToScene(node.getLayoutBounds()));
                double height = scroll.getViewportBounds().getHeight();
                double hidden = content.getLayoutBounds().getHeight() - height;
                if (hidden > 0) {
                    double top =
                            Math.min(
                                    Math.max(scroll.getVvalue() * hidden, place.getMaxY() - height),
                                    place.getMinY());
                    scroll.setVvalue(Math.clamp(top / hidden, 0, 1));
                }
            }
        }
    }
}
