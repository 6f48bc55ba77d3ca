package dev.pileus.desktop.definitions;

import dev.pileus.api.Flags;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.definitions.ConfigOptions.ConfigOption;
import dev.pileus.model.definitions.MemberDevices;
import dev.pileus.model.definitions.MemberValue;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Editor for member-specific configuration, with a row per member and a column per key. The values
/// are kept when the page closes.
final class MemberGrid {
    private static final double NAME_WIDTH = 96;
    private static final double ROW = 58;
    private static final int ROWS_SHOWN = 6;
    private static final String SOURCE = "source";
    private static final String WIPE = "source.wipe";
    private static final String ON = "true";
    private static final PseudoClass DANGER = PseudoClass.getPseudoClass("danger");

    private final String type;
    private final List<ConfigOption> columns;
    private final Map<String, GridRow> rows = new LinkedHashMap<>();
    private final IntegerProperty edits = new SimpleIntegerProperty();
    private boolean filling;

    /// Creates a grid with an empty row for each member.
    ///
    /// @param type driver of a pool, type of a network
    /// @param columns the keys that differ per member
    /// @param devices the devices by member name; omits members that could not be read
    MemberGrid(
            String type,
            List<ConfigOption> columns,
            List<MemberImage> members,
            Map<String, MemberDevices> devices) {
        this.type = type;
        this.columns = List.copyOf(columns);
        for (var member : members) {
            var values = new LinkedHashMap<String, StringProperty>();
            for (var column : columns) {
                var value = new SimpleStringProperty("");
                value.addListener((_, _, _) -> edited());
                values.put(column.key(), value);
            }
            rows.put(
                    member.name(),
                    new GridRow(member, values, Optional.ofNullable(devices.get(member.name()))));
        }
    }

    /// Returns an observable that changes on every edit.
    ObservableValue<?> edits() {
        return edits;
    }

    /// Returns the non-blank values, by member name and key.
    Map<String, Map<String, String>> values() {
        var all = new LinkedHashMap<String, Map<String, String>>();
        rows.forEach((member, row) -> {
            var set = new TreeMap<String, String>();
            row.values()
                    .forEach((key, value) -> {
                        if (!value.get().isBlank()) {
                            set.put(key, value.get().strip());
                        }
                    });
            all.put(member, set);
        });
        return all;
    }

    /// Fills the grid with previously entered values, ignoring members and keys that it does not
    /// have.
    void restore(Map<String, Map<String, String>> before) {
        before.forEach((member, values) -> {
            var row = rows.get(member);
            if (row != null) {
                values.forEach((key, value) ->
                        Optional.ofNullable(row.values().get(key))
                                .ifPresent(one -> one.set(value)));
            }
        });
    }

    /// Returns whether the server is expected to accept all values.
    boolean isRight() {
        return rows.values().stream()
                .flatMap(row -> columns.stream().map(column -> check(row, column.key())))
                .flatMap(Optional::stream)
                .noneMatch(MemberValue::isRefused);
    }

    private Optional<MemberValue> check(GridRow row, String key) {
        var value =
                MemberValue.check(
                        type, key, row.value(key), row.devices(), Flags.isOn(row.value(WIPE)));
        // Only warns about a source that another pool uses: device names may have changed since
        // that pool was created.
        return key.equals(SOURCE)
                        && row.isInPool(row.value(key))
                        && value.filter(MemberValue::isRefused).isEmpty()
                ? Optional.of(new MemberValue(MemberValue.Verdict.DOUBTFUL, "inPool", 0))
                : value;
    }

    Node draw(Messages messages, Lifetime shown) {
        var list = new ListView<GridRow>();
        list.setId("member-grid");
        list.getStyleClass().add("member-grid");
        list.getItems().setAll(rows.values());
        list.setFixedCellSize(ROW);
        list.setPrefHeight(ROW * Math.min(ROWS_SHOWN, rows.size()) + 2);
        list.setMinHeight(ROW * Math.min(2, rows.size()) + 2);
        list.setFocusTraversable(false);
        list.setCellFactory(_ -> new RowCell(messages, shown));
        return new VBox(6, heads(messages), list, shortcuts(messages));
    }

    private Node heads(Messages messages) {
        var heads = new HBox(10);
        heads.getStyleClass().add("member-grid-heads");
        var member = new Label(messages.text("definitions.member"));
        GridColumn.fix(member, NAME_WIDTH);
        heads.getChildren().add(member);
        columns.forEach(column -> heads.getChildren().add(GridColumn.head(column, messages)));
        return heads;
    }

    private Node shortcuts(Messages messages) {
        var buttons = new HBox(8);
        buttons.getChildren()
                .add(
                        button(
                                messages,
                                "definitions.fillDown",
                                "grid-fill-down",
                                () -> fill(this::fillDown)));
        if (rows.values().stream().anyMatch(row -> row.largestEmptyDisk().isPresent())
                && columns.stream().anyMatch(column -> column.key().equals(SOURCE))
                && MemberValue.takesDisks(type)) {
            buttons.getChildren()
                    .add(
                            button(
                                    messages,
                                    "definitions.largest",
                                    "grid-largest",
                                    () -> fill(this::offerDisks)));
        }
        return buttons;
    }

    private static Button button(Messages messages, String key, String id, Runnable run) {
        var button = Widgets.button(id, messages.text(key), run);
        button.getStyleClass().add("link");
        return button;
    }

    /// Triggers validation of all rows, except during a bulk fill, which validates once at its end.
    private void edited() {
        if (!filling) {
            edits.set(edits.get() + 1);
        }
    }

    private void fill(Runnable filler) {
        filling = true;
        filler.run();
        filling = false;
        edited();
    }

    /// Copies the first row's non-blank values to all rows.
    private void fillDown() {
        rows.values().stream()
                .findFirst()
                .ifPresent(first ->
                        first.values()
                                .forEach((key, value) -> {
                                    if (!value.get().isBlank()) {
                                        rows.values().forEach(row -> row.at(key).set(value.get()));
                                    }
                                }));
    }

    private void offerDisks() {
        rows.values()
                .forEach(row ->
                        row.largestEmptyDisk().ifPresent(disk -> row.at(SOURCE).set(disk.path())));
    }

    /// Renders a member's row. The list view reuses cells for other members.
    private final class RowCell extends ListCell<GridRow> {
        private final Messages messages;
        private final Lifetime shown;
        private Lifetime drawn;

        RowCell(Messages messages, Lifetime shown) {
            this.messages = messages;
            this.shown = shown;
            drawn = shown.child();
            setPrefWidth(0); // as wide as the list, like the heads, instead of scrolling sideways
        }

        @Override
        protected void updateItem(@Nullable GridRow row, boolean empty) {
            boolean same = row != null && row.equals(getItem()) && getGraphic() != null;
            super.updateItem(row, empty);
            if (same && !empty) {
                return;
            }
            drawn.close();
            drawn = shown.child();
            setGraphic(row == null || empty ? null : draw(row));
        }

        private Node draw(GridRow row) {
            var line = Widgets.row(10);
            var dot = Widgets.dot(States.tone(row.member().condition()));
            var name = Widgets.label(row.member().name(), "member-name");
            var member = Widgets.row(8, dot, name);
            GridColumn.fix(member, NAME_WIDTH);
            line.getChildren().add(member);
            for (var column : columns) {
                line.getChildren().add(input(row, column));
            }
            var note = Widgets.label("", "field-note");
            note.setTranslateX(NAME_WIDTH + 10);
            drawn.follow(
                    edits,
                    _ -> {
                        var said = note(row);
                        note.setText(messages.text(said.text()));
                        ToneStyle.paint(note, said.tone());
                    });
            return new VBox(2, line, note);
        }

        private Region input(GridRow row, ConfigOption column) {
            var value = row.at(column.key());
            var id = GridColumn.id(column) + "-" + row.member().name();
            if (column.isSwitch()) {
                var box = new CheckBox();
                box.setId(id);
                drawn.follow(value, now -> box.setSelected(Flags.isOn(now)));
                box.setOnAction(_ -> value.set(box.isSelected() ? ON : ""));
                GridColumn.size(box, column);
                return box;
            }
            var offered = row.offered(type, column.key());
            if (offered.isEmpty()) {
                var field = new TextField();
                field.setPromptText(column.shortUsual());
                bind(field, id, value);
                mark(field, row, column.key());
                GridColumn.size(field, column);
                return field;
            }
            var box = new ComboBox<String>();
            box.setEditable(true);
            box.getItems().setAll(offered);
            box.setOnAction(_ -> Optional.ofNullable(box.getValue()).ifPresent(value::set));
            bind(box.getEditor(), id, value);
            mark(box, row, column.key());
            GridColumn.size(box, column);
            return box;
        }

        /// Gives an input a red border while the server would reject its value.
        private void mark(Node input, GridRow row, String key) {
            drawn.follow(
                    edits,
                    _ ->
                            input.pseudoClassStateChanged(
                                    DANGER,
                                    check(row, key).filter(MemberGrid::isWrong).isPresent()));
        }

        private void bind(TextField field, String id, StringProperty value) {
            field.setId(id);
            drawn.bind(field.textProperty(), value);
        }
    }

    /// Returns a row's most severe validation message, or that its member is offline.
    private Note note(GridRow row) {
        var worst =
                columns.stream()
                        .flatMap(column -> check(row, column.key()).stream())
                        .max(Comparator.comparing(MemberValue::verdict));
        if (row.isSilent() && worst.filter(MemberGrid::isWrong).isEmpty()) {
            return Note.danger("definitions.value.silent", row.member().name());
        }
        return worst.map(value ->
                        new Note(
                                tone(value),
                                Phrase.of(
                                        "definitions.value." + value.kind(),
                                        new Phrase.Bytes(value.about()))))
                .orElse(Note.NONE);
    }

    /// Returns whether a typed value would be refused; a required field that is still empty is not
    /// marked.
    private static boolean isWrong(MemberValue value) {
        return value.isRefused() && !value.isMissing();
    }

    private static Tone tone(MemberValue value) {
        return switch (value.verdict()) {
            case FINE -> Tone.NEUTRAL;
            case DOUBTFUL -> Tone.CAUTION;
            case REFUSED -> isWrong(value) ? Tone.DANGER : Tone.NEUTRAL;
        };
    }

    /// Passes the names of the offline members to `listener`, if there are any.
    void silent(Consumer<List<String>> listener) {
        var silent =
                rows.values().stream()
                        .filter(GridRow::isSilent)
                        .map(row -> row.member().name())
                        .toList();
        if (!silent.isEmpty()) {
            listener.accept(silent);
        }
    }
}
