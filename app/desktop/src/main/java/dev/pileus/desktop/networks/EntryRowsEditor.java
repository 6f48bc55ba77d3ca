package dev.pileus.desktop.networks;

import dev.pileus.base.CommaList;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.networks.AddressBook;
import dev.pileus.model.networks.JsonFields;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/// Edits the ports or backends of a listen address, one line for each. Fields that it does not show
/// are kept.
final class EntryRowsEditor {
    private static final String BACKENDS = "target_backend";

    private final String id;
    private final List<String> keys;
    private final List<String> addresses;
    private final ObjectProperty<List<Line>> lines = new SimpleObjectProperty<>(List.of());
    private final ObjectProperty<List<JsonFields>> entries = new SimpleObjectProperty<>(List.of());

    /// Creates an editor.
    ///
    /// @param id `ports` or `backends`
    /// @param addresses suggested as targets, as [#suggestion]s
    EntryRowsEditor(
            String id, List<String> keys, List<JsonFields> present, List<String> addresses) {
        this.id = id;
        this.keys = keys;
        this.addresses = addresses;
        lines.set(present.stream().map(Line::new).toList());
        lines.subscribe(_ -> publish());
    }

    /// Returns a text such as `10.0.0.2 (web)`.
    static String suggestion(AddressBook.Holding holding) {
        return holding.address() + " (" + holding.name() + ")";
    }

    /// Returns the address in a [#suggestion], or else the text as typed.
    static String address(String typed) {
        return typed.replaceFirst(" \\(.*", "").strip();
    }

    private final class Line {
        private final Map<String, StringProperty> values = new LinkedHashMap<>();
        private JsonFields entry;

        Line(JsonFields first) {
            entry = first;
            for (var key : keys) {
                var value =
                        new SimpleStringProperty(
                                key.equals(BACKENDS)
                                        ? String.join(", ", first.list(key))
                                        : first.get(key));
                value.subscribe((_, typed) -> set(key, typed));
                values.put(key, value);
            }
        }

        private void set(String key, String typed) {
            entry =
                    switch (key) {
                        case BACKENDS -> entry.with(key, CommaList.items(typed));
                        case "target_address" -> entry.with(key, address(typed));
                        default -> entry.with(key, typed);
                    };
            publish();
        }
    }

    ObservableValue<List<JsonFields>> entries() {
        return entries;
    }

    private void publish() {
        entries.set(lines.get().stream().map(line -> line.entry).toList());
    }

    void fill(Form form) {
        var blank =
                keys.contains("protocol")
                        ? JsonFields.EMPTY.with("protocol", "tcp")
                        : JsonFields.EMPTY;
        form.section(Phrase.of("networks.entries." + id))
                .changing(
                        id + "-lines",
                        () -> lines.get().isEmpty() ? Optional.empty() : Optional.of(grid(form)),
                        lines)
                .add(
                        Widgets.link(
                                id + "-add",
                                form.messages().text("networks.add." + id),
                                () ->
                                        lines.set(
                                                Stream.concat(
                                                                lines.get().stream(),
                                                                Stream.of(new Line(blank)))
                                                        .toList())));
    }

    private Node grid(Form form) {
        var grid = new GridPane(8, 6);
        keys.forEach(key ->
                grid.addRow(
                        0,
                        Widgets.uncut(
                                form.messages().text("networks.field." + key), "field-note")));
        for (var line : lines.get()) {
            int row = grid.getRowCount();
            line.values.forEach((key, value) ->
                    grid.addRow(row, field(form.part(), id + "-" + row + "-" + key, key, value)));
            grid.addRow(
                    row,
                    Widgets.link(
                            id + "-" + row + "-remove",
                            form.messages().text("acl.rules.remove"),
                            () ->
                                    lines.set(
                                            lines.get().stream()
                                                    .filter(other -> !other.equals(line))
                                                    .toList())));
        }
        return grid;
    }

    private Node field(Form form, String fieldId, String key, StringProperty value) {
        switch (key) {
            case "protocol" -> form.select(fieldId, value, List.of("tcp", "udp"));
            case "target_address" ->
                    form.suggesting(fieldId, value, FXCollections.observableList(addresses));
            case "target_port" -> form.text(fieldId, value, Phrase.of("networks.field.same"));
            default -> form.text(fieldId, value, Phrase.verbatim(""));
        }
        var input = (Region) form.node().getChildrenUnmodifiable().getFirst();
        input.setAccessibleText(form.messages().text("networks.field." + key));
        if (key.equals("protocol")) {
            input.setMinWidth(Region.USE_PREF_SIZE);
        } else {
            input.setPrefWidth(key.endsWith("_port") ? 100 : 180);
            GridPane.setHgrow(form.node(), Priority.ALWAYS);
        }
        return form.node();
    }
}
