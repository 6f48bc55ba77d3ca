package dev.pileus.desktop.backup;

import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.Tags;
import dev.pileus.model.text.Phrase;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// The fields that narrow a backup to projects, names and tags.
final class ScopeInputs {
    private final ObjectProperty<Boolean> narrowed = new SimpleObjectProperty<>();
    private final Map<String, BooleanProperty> projects = new TreeMap<>();
    private final Map<String, BooleanProperty> tags = new TreeMap<>();
    private final StringProperty names = new SimpleStringProperty();

    ScopeInputs(BackupScope initial, ClusterImage image) {
        narrowed.set(!initial.isEverything());
        names.set(String.join(" ", initial.names()));
        image.definitions()
                .projects()
                .forEach(one -> projects.put(one.name(), new SimpleBooleanProperty()));
        initial.projects().forEach(name -> projects.put(name, new SimpleBooleanProperty(true)));
        image.instances().stream()
                .flatMap(one -> Tags.of(one).stream())
                .forEach(tag -> tags.computeIfAbsent(tag, _ -> new SimpleBooleanProperty()));
        initial.tags().forEach(tag -> tags.put(tag, new SimpleBooleanProperty(true)));
    }

    List<Observable> inputs() {
        return Stream.of(List.of(narrowed, names), projects.values(), tags.values())
                .<Observable>flatMap(Collection::stream)
                .toList();
    }

    /// Returns the scope; empty while a selection is chosen and nothing is selected.
    Optional<BackupScope> scope() {
        var typed = words(names.get());
        return narrowed.get()
                ? Optional.of(new BackupScope(Form.ticked(projects), typed, Form.ticked(tags)))
                        .filter(scope -> !scope.isEverything())
                : Optional.of(BackupScope.EVERYTHING);
    }

    static List<String> words(String typed) {
        return Pattern.compile("(?U)\\s+")
                .splitAsStream(typed)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    void addTo(Form form) {
        var prompt = tags.isEmpty() ? "backups.scope.names.prompt" : "backups.scope.names.tags";
        var some =
                form.part()
                        .section(Phrase.of("views.column.projects"))
                        .ticks("backup-project", projects)
                        .section(Phrase.of("backups.scope.names"))
                        .text("backup-names", names, Phrase.of(prompt));
        if (!tags.isEmpty()) {
            some.section(Phrase.of("views.column.tags"))
                    .ticks("backup-tag", tags)
                    .note(Phrase.of("tags.backup"));
        }
        form.section(Phrase.of("backups.scope"))
                .choice(
                        narrowed,
                        List.of(
                                new Form.Choice<>(
                                        false,
                                        "backup-all",
                                        Phrase.of("backups.scope.all"),
                                        form.part().note(Phrase.of("backups.scope.all.note"))),
                                new Form.Choice<>(
                                        true,
                                        "backup-some",
                                        Phrase.of("backups.scope.some"),
                                        some)));
    }
}
