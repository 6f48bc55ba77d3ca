package dev.pileus.desktop.definitions;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.definitions.ConfigOptions.ConfigOption;
import dev.pileus.model.definitions.OptionGroup;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// A button that unfolds into a short, searchable list of configuration keys in groups.
final class SettingPicker {
    private static final double ROW = 26;
    private static final int ROWS_SHOWN = 7;

    /// Keys up to this length get the same width, so that their descriptions line up.
    private static final int KEY_CHARACTERS = 20;

    private static final double KEY_WIDTH = 150;

    private final Messages messages;
    private final Supplier<List<ConfigOption>> options;
    private final Consumer<String> chosen;
    private final Button open = new Button();
    private final TextField search = new TextField();
    private final ListView<Row> list = new ListView<>();
    private final VBox panel = new VBox(6);

    /// A row of the picker's list: a configuration key, or a group title if `option` is empty.
    private record Row(String group, Optional<ConfigOption> option) {}

    /// Creates a collapsed picker of configuration keys.
    ///
    /// @param options returns the keys that can be added now
    /// @param chosen receives the chosen key
    SettingPicker(
            Messages messages, Supplier<List<ConfigOption>> options, Consumer<String> chosen) {
        this.messages = messages;
        this.options = options;
        this.chosen = chosen;
    }

    Node draw() {
        open.setText(messages.text("definitions.addKey"));
        open.setId("definition-add-key");
        open.setOnAction(_ -> unfold());
        search.setId("setting-search");
        var title = Widgets.label(messages.text("definitions.addKey.search"), "field-title");
        title.setLabelFor(search);
        panel.getChildren().setAll(title, search, list);
        search.textProperty().subscribe(this::fill);
        search.addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        list.setId("setting-list");
        list.getStyleClass().add("setting-list");
        list.setFixedCellSize(ROW);
        list.setPrefHeight(ROW * ROWS_SHOWN + 2);
        list.setMinHeight(Region.USE_PREF_SIZE);
        list.setFocusTraversable(false);
        list.setPlaceholder(new Label(messages.text("definitions.addKey.none")));
        list.setCellFactory(_ -> new KeyCell());
        Widgets.show(panel, false);
        return new VBox(open, panel);
    }

    private void unfold() {
        search.clear();
        fill();
        Widgets.show(panel, true);
        search.requestFocus();
        Widgets.show(open, false);
        panel.getScene().getRoot().applyCss();
        panel.getScene().getRoot().layout();
        // Scrolls the page to its end: in a short window, the list would open out of view.
        Stream.<Node>iterate(panel, node -> node != null, Node::getParent)
                .filter(ScrollPane.class::isInstance)
                .map(ScrollPane.class::cast)
                .findFirst()
                .ifPresent(page -> page.setVvalue(page.getVmax()));
    }

    private void fold() {
        Widgets.show(open, true);
        open.requestFocus();
        Widgets.show(panel, false);
    }

    private void fill() {
        var rows = new ArrayList<Row>();
        for (var group : OptionGroup.search(options.get(), search.getText())) {
            rows.add(new Row(group.name(), Optional.empty()));
            group.options().forEach(option -> rows.add(new Row(group.name(), Optional.of(option))));
        }
        list.getItems().setAll(rows);
        list.getSelectionModel().select(1);
        list.scrollTo(0);
    }

    /// Handles the arrow keys, Enter and Escape in the search field, and consumes them so that they
    /// do not advance or close the wizard.
    private void pressed(KeyEvent key) {
        switch (key.getCode()) {
            case UP -> move(-1);
            case DOWN -> move(1);
            case ENTER ->
                    Optional.ofNullable(list.getSelectionModel().getSelectedItem())
                            .ifPresent(this::choose);
            case ESCAPE -> fold();
            default -> {
                return;
            }
        }
        key.consume();
    }

    private void move(int step) {
        var rows = list.getItems();
        for (int index = list.getSelectionModel().getSelectedIndex() + step;
                index >= 0 && index < rows.size();
                index += step) {
            if (rows.get(index).option().isPresent()) {
                list.getSelectionModel().select(index);
                list.scrollTo(Math.max(0, index - ROWS_SHOWN / 2));
                return;
            }
        }
    }

    private void choose(Row row) {
        row.option()
                .ifPresent(option -> {
                    fold();
                    chosen.accept(option.key());
                });
    }

    private final class KeyCell extends ListCell<Row> {
        KeyCell() {
            setPrefWidth(0); // as wide as the list, instead of scrolling sideways
            setOnMouseClicked(
                    _ -> Optional.ofNullable(getItem()).ifPresent(SettingPicker.this::choose));
        }

        @Override
        protected void updateItem(@Nullable Row row, boolean empty) {
            super.updateItem(row, empty);
            var option = Optional.ofNullable(row).flatMap(Row::option);
            setMouseTransparent(option.isEmpty());
            setAccessibleText(option.map(ConfigOption::key).orElse(""));
            setTooltip(
                    option.map(ConfigOption::summary)
                            .filter(text -> !text.isEmpty())
                            .map(Widgets::tooltip)
                            .orElse(null));
            setGraphic(row == null ? null : option.map(this::line).orElseGet(() -> title(row)));
        }

        private Node title(Row row) {
            return Widgets.label(
                    row.group().isEmpty()
                            ? messages.text("definitions.addKey.general")
                            : row.group(),
                    "field-title");
        }

        private Node line(ConfigOption option) {
            var key = Widgets.label(option.key(), "mono");
            key.setMinWidth(Region.USE_PREF_SIZE);
            key.setPrefWidth(
                    option.key().length() <= KEY_CHARACTERS ? KEY_WIDTH : Region.USE_COMPUTED_SIZE);
            var summary = Widgets.label(option.summary(), "field-note");
            var line = Widgets.row(12, key, summary);
            line.getStyleClass().add("setting");
            return line;
        }
    }
}
