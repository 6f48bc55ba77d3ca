package dev.pileus.model.internal.backup.store;

import dev.pileus.model.text.Phrase;
import java.util.List;

/// What a backup was asked to hold.
///
/// @param projects empty for all
/// @param names of instances and custom volumes; empty for all
public record BackupScope(List<String> projects, List<String> names) {
    public static final BackupScope EVERYTHING = new BackupScope(List.of(), List.of());

    public BackupScope {
        projects = projects.stream().distinct().sorted().toList();
        names = names.stream().distinct().sorted().toList();
    }

    public boolean isEverything() {
        return equals(EVERYTHING);
    }

    /// Describes the scope, such as `shop: db, web`.
    public Phrase words() {
        var selected =
                names.isEmpty()
                        ? Phrase.of("backup.scope.everything")
                        : Phrase.verbatim(String.join(", ", names));
        return projects.isEmpty()
                ? selected
                : new Phrase.Joined(
                        ": ", List.of(Phrase.verbatim(String.join(", ", projects)), selected));
    }

    public boolean includesProject(String project) {
        return projects.isEmpty() || projects.contains(project);
    }

    public boolean includes(String project, String name) {
        return includesProject(project) && (names.isEmpty() || names.contains(name));
    }
}
