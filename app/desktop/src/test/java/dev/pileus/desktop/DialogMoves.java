package dev.pileus.desktop;

import dev.pileus.desktop.base.FxThread;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import org.jspecify.annotations.Nullable;

/// Notes, frame by frame, where a dialog or its Cancel button has moved since it opened.
final class DialogMoves {
    private final Scene scene;
    private final Set<String> moves = new LinkedHashSet<>();
    private @Nullable Sighting last;

    private record Sighting(Node card, Bounds window, Bounds frame, List<Bounds> cancel) {}

    DialogMoves(Scene scene) {
        this.scene = scene;
        Desktop.act(() -> scene.addPostLayoutPulseListener(this::look));
    }

    List<String> noted() {
        return FxThread.ask(() -> List.copyOf(moves));
    }

    private void look() {
        var card = scene.lookup(".dialog-card");
        if (card == null) {
            return;
        }
        var cancel =
                card.lookupAll(".dialog-footer > .button").stream()
                        .filter(node -> node.isVisible() && ((Button) node).isCancelButton())
                        .map(DialogMoves::boundsOf)
                        .toList();
        var now = new Sighting(card, boundsOf(scene.getRoot()), boundsOf(card), cancel);
        if (last != null
                && last.card().equals(card)
                && last.window().equals(now.window())
                && !last.equals(now)) {
            var title = ((Labeled) card.lookup(".dialog-title")).getText();
            moves.add(
                    "%s: %s"
                            .formatted(
                                    title, last.frame().equals(now.frame()) ? "Cancel" : "frame"));
        }
        last = now;
    }

    private static Bounds boundsOf(Node node) {
        return node.localToScene(node.getLayoutBounds());
    }
}
