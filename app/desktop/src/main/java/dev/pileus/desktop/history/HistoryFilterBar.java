package dev.pileus.desktop.history;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.history.EntryTexts;
import dev.pileus.model.history.HistorySubject.Kind;
import dev.pileus.model.text.Messages;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.StackPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;

/// The search field and the filters of the History view. They wrap in a narrow window.
final class HistoryFilterBar {
    private final ObjectProperty<HistoryFilter> filter;
    private final TextField search = new TextField();
    private final ComboBox<Duration> span = new ComboBox<>();
    private final ComboBox<Optional<Kind>> kind = new ComboBox<>();
    private final ComboBox<String> author = new ComboBox<>();
    private final CheckBox failures = new CheckBox();
    private final FlowPane node = new FlowPane(8, 8);
    private boolean showing;

    /// Creates the filter bar, bound to `filter` in both directions.
    ///
    /// @param leave moves the focus to the entries
    HistoryFilterBar(
            ObjectProperty<HistoryFilter> filter,
            Messages messages,
            Lifetime lifetime,
            Runnable leave) {
        this.filter = filter;
        search.setId("history-search");
        search.getStyleClass().add("filter");
        search.setPromptText(messages.text("history.filter.search"));
        search.setAccessibleText(search.getPromptText());
        search.setPrefWidth(220);
        search.addEventFilter(KeyEvent.KEY_PRESSED, key -> press(key, leave));
        var icon = Icons.of(MaterialDesignM.MAGNIFY);
        icon.getStyleClass().add("filter-icon");
        var field = new StackPane(search, icon);
        field.setAlignment(Pos.CENTER_LEFT);
        Stream.of(0, 1, 24, 7 * 24, 30 * 24).map(Duration::ofHours).forEach(span.getItems()::add);
        kind.getItems().add(Optional.empty());
        Stream.of(Kind.values()).map(Optional::of).forEach(kind.getItems()::add);
        author.getItems().add("");
        setUp(span, "time", messages, one -> messages.text("history.span." + one.toHours()));
        var anyKind = messages.text("history.filter.anyKind");
        setUp(
                kind,
                "kind",
                messages,
                one -> one.map(EntryTexts::kind).map(messages::text).orElse(anyKind));
        var anyAuthor = messages.text("history.filter.anyAuthor");
        setUp(author, "author", messages, one -> one.isEmpty() ? anyAuthor : one);
        failures.setId("history-failures");
        failures.setText(messages.text("history.filter.failures"));
        node.getChildren().setAll(field, span, kind, author, failures);
        lifetime.follow(filter, this::show);
        search.textProperty().addListener((_, _, _) -> changed());
        failures.selectedProperty().addListener((_, _, _) -> changed());
    }

    Node node() {
        return node;
    }

    /// Adds the given names to the author filter's drop-down list, unless it has them already.
    void offerAuthors(List<String> names) {
        names.stream()
                .filter(one -> !author.getItems().contains(one))
                .forEach(author.getItems()::add);
    }

    private <T> void setUp(
            ComboBox<T> box, String name, Messages messages, Function<T, String> title) {
        box.setId("history-" + name);
        box.getStyleClass().add("history-choice");
        box.setAccessibleText(messages.text("history.filter." + name));
        Widgets.setTitles(box, title);
        box.valueProperty().addListener((_, _, _) -> changed());
    }

    private void show(HistoryFilter chosen) {
        showing = true;
        if (!search.getText().equals(chosen.words())) {
            search.setText(chosen.words());
        }
        span.setValue(chosen.span());
        kind.setValue(chosen.kind());
        author.setValue(chosen.author());
        failures.setSelected(chosen.failures());
        showing = false;
    }

    private void changed() {
        if (!showing) {
            filter.set(
                    new HistoryFilter(
                            search.getText(),
                            span.getValue(),
                            kind.getValue(),
                            author.getValue(),
                            failures.isSelected()));
        }
    }

    private void press(KeyEvent key, Runnable leave) {
        if (key.getCode() == KeyCode.ESCAPE) {
            search.clear();
        }
        if (key.getCode() == KeyCode.ESCAPE || key.getCode() == KeyCode.DOWN) {
            leave.run();
            key.consume();
        }
    }
}
