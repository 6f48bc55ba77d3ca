package dev.pileus.desktop.health;

import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Tone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;

/// The rows of one section of the Health view. A row whose key is unchanged keeps its node, and so
/// its focus and its open menu, however often the checks run.
final class HealthRows {
    private final VBox box;
    private Map<Object, Node> shown = Map.of();
    private Map<Object, Node> next = new LinkedHashMap<>();

    HealthRows(VBox box) {
        this.box = box;
    }

    /// Queues a row for the next [#commit], reusing the node of a displayed row with the same key.
    ///
    /// @param key equal for rows that look and act the same
    void add(Object key, Supplier<Node> create) {
        var known = shown.get(key);
        next.putIfAbsent(key, known == null ? create.get() : known);
    }

    void addHeading(String text) {
        add(text, () -> Widgets.uncut(text, "health-heading"));
    }

    /// Replaces the section's displayed rows with those queued by [#add] since the last commit.
    /// Hides the section if there are none.
    void commit() {
        var rows = List.copyOf(next.values());
        var children = box.getChildren();
        children.retainAll(rows);
        for (int index = 0; index < rows.size(); index++) {
            if (index >= children.size() || !children.get(index).equals(rows.get(index))) {
                children.remove(rows.get(index));
                children.add(index, rows.get(index));
            }
        }
        shown = next;
        next = new LinkedHashMap<>();
        Widgets.show(box, !rows.isEmpty());
    }

    /// Lays out a row: an icon, lines of text that wrap, and links on the right.
    static HBox row(Tone tone, Ikon icon, String iconText, List<Label> lines, Node... right) {
        var mark = new Label("", Icons.of(icon));
        mark.setAccessibleText(iconText);
        mark.setMinWidth(Region.USE_PREF_SIZE);
        var texts = new VBox(3, lines.toArray(Node[]::new));
        texts.setMinWidth(0);
        HBox.setHgrow(texts, Priority.ALWAYS);
        var links = new VBox(4, right);
        links.setAlignment(Pos.TOP_RIGHT);
        links.setMinWidth(Region.USE_PREF_SIZE);
        var row = new HBox(mark, texts, links);
        row.getStyleClass().add("health-row");
        ToneStyle.paint(row, tone);
        return row;
    }

    static Button link(String text, String style, Runnable action) {
        var link = new Button(text);
        link.setMnemonicParsing(false);
        link.getStyleClass().addAll("link", style);
        link.setOnAction(_ -> action.run());
        return link;
    }
}
