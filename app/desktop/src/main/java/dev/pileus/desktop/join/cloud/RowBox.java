package dev.pileus.desktop.join.cloud;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.layout.VBox;

/// A column with one node per value. Draws only the values that are new, and gives the focus to the
/// control with the same id when a row is replaced. Takes no room while it is empty.
final class RowBox<T> extends VBox {
    private final Function<T, Node> draw;
    private Map<T, Node> drawn = Map.of();

    RowBox(double spacing, Function<T, Node> draw) {
        super(spacing);
        this.draw = draw;
        setMinHeight(USE_PREF_SIZE);
        Widgets.show(this, false);
    }

    /// Returns a column that shows each remark in a box coloured by its severity.
    static RowBox<Remark> ofRemarks(String id, Messages messages) {
        var box = new RowBox<Remark>(8, remark -> CloudNodes.box(messages, remark));
        box.setId(id);
        return box;
    }

    /// Shows one row for each distinct value, reusing the rows that are already drawn.
    void show(List<T> values) {
        var before = drawn;
        var now = new LinkedHashMap<T, Node>();
        for (var value : values) {
            now.computeIfAbsent(
                    value, _ -> before.containsKey(value) ? before.get(value) : draw.apply(value));
        }
        drawn = now;
        var focused = focusedId();
        var nodes = List.copyOf(now.values());
        getChildren().retainAll(nodes);
        for (int index = 0; index < nodes.size(); index++) {
            if (getChildren().indexOf(nodes.get(index)) != index) {
                getChildren().remove(nodes.get(index));
                getChildren().add(index, nodes.get(index));
            }
        }
        Widgets.show(this, !nodes.isEmpty());
        focused.map(id -> lookup("#" + id)).ifPresent(Node::requestFocus);
    }

    private Optional<String> focusedId() {
        return Optional.ofNullable(getScene()).map(Scene::getFocusOwner).map(Node::getId);
    }
}
