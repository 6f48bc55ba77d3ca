package dev.pileus.desktop.definitions;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.instances.forms.ValueInput;
import dev.pileus.desktop.resources.edits.ConfigEditor.ConfigLines;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.definitions.DefinitionKeys;
import dev.pileus.model.instances.forms.CreationForm;
import dev.pileus.model.instances.forms.FormKey;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import javafx.beans.Observable;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.TextArea;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/// The settings of a new pool or network that are the same on all members: fields for the usual
/// keys, and `key=value` lines for the others. The input outlives the page.
final class CommonSettings {
    private static final List<Integer> COLUMN_PERCENTS = List.of(38, 34, 28);

    private final DefinitionKeys keys;
    private final StringProperty type;
    private final StringProperty lines = new SimpleStringProperty("");

    /// The values of the fields by key, including those of types that were chosen earlier.
    private final ObjectProperty<Map<String, String>> entered =
            new SimpleObjectProperty<>(Map.of());

    CommonSettings(DefinitionKeys keys, StringProperty type) {
        this.keys = keys;
        this.type = type;
    }

    List<Observable> inputs() {
        return List.of(lines, entered);
    }

    /// Replaces the input; a key without a field becomes a line.
    void restore(Map<String, String> config) {
        var others = new TreeMap<>(config);
        var usual = new TreeMap<>(config);
        fieldNames().forEach(others::remove);
        usual.keySet().removeAll(others.keySet());
        entered.set(usual);
        lines.set(ConfigLines.write(others));
    }

    Map<String, String> values() {
        var values = fieldValues();
        values.putAll(ConfigLines.read(lines.get()));
        return values;
    }

    boolean isValid() {
        return linesNote().tone() != Tone.DANGER && valuesNote().tone() != Tone.DANGER;
    }

    void addTo(Form form, Lifetime shown) {
        var fields =
                form.part()
                        .changing("definition-fields", () -> fields(form.messages(), shown), type)
                        .note(this::valuesNote, entered, lines, type);
        form.block(fields.node())
                .section(Phrase.of("definitions.settings"))
                .lines("definition-settings", lines, 2)
                .note(this::linesNote, entered, lines, type)
                .changing(
                        "definition-keys",
                        () ->
                                Optional.of(picker(form))
                                        .filter(_ -> !keys.common(type.get()).isEmpty()),
                        type);
    }

    private CreationForm creation() {
        return new CreationForm(keys, type.get());
    }

    private List<String> fieldNames() {
        return creation().fields().stream().map(FormKey::name).toList();
    }

    private Map<String, String> fieldValues() {
        var values = new TreeMap<>(entered.get());
        values.keySet().retainAll(fieldNames());
        values.values().removeIf(String::isEmpty);
        return values;
    }

    private Optional<Node> fields(Messages messages, Lifetime shown) {
        var grid = Widgets.divided(new GridPane(10, 8), COLUMN_PERCENTS);
        int columns = COLUMN_PERCENTS.size();
        for (var key : creation().fields()) {
            int index = grid.getChildren().size();
            grid.add(field(key, messages, shown), index % columns, index / columns);
        }
        return grid.getChildren().isEmpty() ? Optional.empty() : Optional.of(grid);
    }

    private Node field(FormKey key, Messages messages, Lifetime shown) {
        var input =
                new ValueInput(
                        "definition-key-" + key.name().replace('.', '-'),
                        key,
                        entered.get().getOrDefault(key.name(), ""),
                        messages,
                        value -> enter(key, value));
        Runnable refresh =
                () -> {
                    var values = values();
                    input.setPlaceholder(
                            messages.text(
                                    values.containsKey(key.name())
                                            ? key.shown(values.get(key.name()))
                                            : CreationForm.placeholder(key, values)));
                    input.node()
                            .pseudoClassStateChanged(
                                    PseudoClass.getPseudoClass("danger"),
                                    key.problem(values.getOrDefault(key.name(), "")).isPresent());
                };
        shown.follow(entered, _ -> refresh.run());
        shown.follow(lines, _ -> refresh.run());
        var title = Widgets.label(messages.text(key.title()), "field-title");
        title.setLabelFor(input.node());
        title.setTooltip(Widgets.tooltip((key.name() + "\n" + key.summary()).strip()));
        return new VBox(4, title, input.node());
    }

    private void enter(FormKey key, String value) {
        var values = new TreeMap<>(entered.get());
        values.put(key.name(), value);
        entered.set(values);
    }

    /// Returns a picker of the cluster-wide keys that are not set yet.
    private Node picker(Form form) {
        return new SettingPicker(
                        form.messages(),
                        () -> {
                            var set = values();
                            return keys.common(type.get()).stream()
                                    .filter(option -> !set.containsKey(option.key()))
                                    .toList();
                        },
                        key -> append(key, form))
                .draw();
    }

    private void append(String key, Form form) {
        var before = lines.get().stripTrailing();
        lines.set((before.isEmpty() ? "" : before + "\n") + key + "=");
        if (form.node().lookup("#definition-settings") instanceof TextArea area) {
            area.requestFocus();
            area.end();
        }
    }

    private Note valuesNote() {
        return creation()
                .check(values())
                .map(fault -> new Note(fault.tone(), fault.headline()))
                .orElse(Note.NONE);
    }

    private Note linesNote() {
        var wrong = ConfigLines.firstWrong(lines.get());
        if (wrong.isPresent()) {
            return Note.danger("definitions.settings.bad", wrong.get());
        }
        return ConfigLines.read(lines.get()).keySet().stream()
                .filter(fieldValues()::containsKey)
                .findFirst()
                .map(key -> Note.danger("definitions.settings.twice", key))
                .orElse(Note.neutral("definitions.settings.note"));
    }
}
