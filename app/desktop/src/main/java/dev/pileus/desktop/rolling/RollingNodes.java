package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The small nodes that the pages of the rolling maintenance share.
final class RollingNodes {
    private RollingNodes() {}

    /// Adds the feature's style sheets to a node.
    static <P extends Parent> P styled(P node) {
        Stream.of("/css/plan.css", "/css/rolling.css")
                .map(Widgets::styleSheet)
                .forEach(node.getStylesheets()::add);
        node.getStyleClass().add("rolling");
        return node;
    }

    /// Creates a small heading, in capitals if it is English.
    static Label heading(Messages messages, Phrase text) {
        var words = messages.text(text);
        return Widgets.label(
                messages.language() == Language.ENGLISH ? words.toUpperCase(Locale.ROOT) : words,
                "caption");
    }

    /// Creates a drop-down list that is bound to a property until `lifetime` ends.
    static <T> ComboBox<T> select(
            String id,
            ObjectProperty<T> chosen,
            List<T> offered,
            Function<T, String> title,
            Lifetime lifetime) {
        var box = new ComboBox<T>();
        box.setId(id);
        box.getItems().setAll(offered);
        box.setMaxWidth(Double.MAX_VALUE);
        Widgets.setTitles(box, title);
        lifetime.bind(box.valueProperty(), chosen);
        return box;
    }

    /// Wraps a node as a table column. Rows whose columns have the same widths line up at any total
    /// width.
    static HBox column(double width, Pos alignment, Node... content) {
        var column = Widgets.column(width, 10, content);
        column.setAlignment(alignment);
        return column;
    }

    /// A container that rebuilds its children only when the displayed value changes, so that they
    /// keep the focus. Takes no room while it is empty.
    static final class Slot extends VBox {
        private @Nullable Object shown;

        Slot(double spacing) {
            super(spacing);
            setMinHeight(USE_PREF_SIZE);
            Widgets.show(this, false);
        }

        void show(Object value, Supplier<List<? extends Node>> nodes) {
            if (!value.equals(shown)) {
                shown = value;
                getChildren().setAll(nodes.get());
                Widgets.show(this, !getChildren().isEmpty());
            }
        }
    }
}
