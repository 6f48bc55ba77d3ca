package dev.pileus.desktop.backup;

import dev.pileus.desktop.theme.Icons;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.backup.restore.MappingChoice;
import dev.pileus.model.backup.restore.RestoreMapping;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/// The targets of a backup's pools, networks and members. A long list gets a filter.
final class MappingInputs {
    private static final int MOST_ROWS = 20;

    private final Map<Source, StringProperty> targets = new HashMap<>();
    private final StringProperty filter = new SimpleStringProperty("");

    /// Identifies an input across readings of the cluster; a new preset starts a new input.
    private record Source(MappingChoice.Kind kind, String name, String preset) {}

    /// Returns the targets that differ from their presets.
    RestoreMapping changes(List<MappingChoice> choices) {
        return new RestoreMapping(
                changes(choices, MappingChoice.Kind.POOL),
                changes(choices, MappingChoice.Kind.NETWORK),
                changes(choices, MappingChoice.Kind.MEMBER));
    }

    private Map<String, String> changes(List<MappingChoice> choices, MappingChoice.Kind kind) {
        return choices.stream()
                .filter(one -> one.kind() == kind && !target(one).get().equals(one.preset()))
                .collect(Collectors.toMap(MappingChoice::source, one -> target(one).get()));
    }

    void addTo(Form form, List<MappingChoice> choices) {
        form.explanation(
                Phrase.of(choices.isEmpty() ? "backups.map.nothing" : "backups.map.detail"));
        filter.set("");
        if (choices.size() > MOST_ROWS) {
            form.text("restore-filter", filter, Phrase.of("backups.filter"));
        }
        form.changing(
                "restore-mapping",
                () ->
                        Optional.of(
                                rows(
                                        form,
                                        choices.stream()
                                                .filter(one ->
                                                        one.source().contains(filter.get().strip()))
                                                .toList())),
                filter);
    }

    private Node rows(Form form, List<MappingChoice> choices) {
        var messages = form.messages();
        var grid = new GridPane(16, 8);
        for (var choice : choices.stream().limit(MOST_ROWS).toList()) {
            var kind = choice.kind().name().toLowerCase(Locale.ROOT);
            var id = "restore-" + kind + "-" + choice.source();
            var field =
                    form.part()
                            .select(
                                    id,
                                    target(choice),
                                    choice.targets(),
                                    name -> title(choice, name))
                            .node();
            var box = (Region) field.lookup(".combo-box");
            box.setPrefWidth(280);
            var source = Widgets.uncut(choice.source(), "verdict-title");
            source.setLabelFor(box);
            grid.addRow(
                    grid.getRowCount(),
                    Widgets.label(messages.text("backups.map." + kind), "quiet-text"),
                    source,
                    Icons.of(MaterialDesignA.ARROW_RIGHT),
                    field);
        }
        if (choices.size() > MOST_ROWS) {
            grid.add(
                    Widgets.label(
                            messages.text(Phrase.more(choices.size() - MOST_ROWS)), "quiet-text"),
                    0,
                    MOST_ROWS,
                    4,
                    1);
        }
        return grid;
    }

    private static Phrase title(MappingChoice choice, String target) {
        return choice.creatable() && target.equals(choice.source())
                ? Phrase.of("backups.map.create", target)
                : Phrase.verbatim(target);
    }

    private StringProperty target(MappingChoice choice) {
        return targets.computeIfAbsent(
                new Source(choice.kind(), choice.source(), choice.preset()),
                _ -> new SimpleStringProperty(choice.preset()));
    }
}
