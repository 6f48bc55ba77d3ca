package dev.pileus.model.backup.store;

import dev.pileus.api.Instance;
import dev.pileus.model.change.OmittedIfEmpty;
import dev.pileus.model.cluster.state.Tags;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// What a backup was asked to hold.
///
/// @param projects empty for all
/// @param names of instances and custom volumes; empty for all, unless there are tags
/// @param tags adds the instances that have any of them when a backup starts
public record BackupScope(
        List<String> projects, List<String> names, @OmittedIfEmpty List<String> tags) {
    public static final BackupScope EVERYTHING = new BackupScope(List.of(), List.of());

    public BackupScope {
        projects = projects.stream().distinct().sorted().toList();
        names = names.stream().distinct().sorted().toList();
        tags =
                Objects.requireNonNullElse(tags, List.<String>of()).stream()
                        .distinct()
                        .sorted()
                        .toList();
    }

    public BackupScope(List<String> projects, List<String> names) {
        this(projects, names, List.of());
    }

    /// Returns whether everything in the scope's projects is selected.
    public boolean takesWholeProjects() {
        return names.isEmpty() && tags.isEmpty();
    }

    /// Returns the names, and each tag as `tag:NAME`.
    public List<String> selectors() {
        return Stream.concat(names.stream(), tags.stream().map(tag -> "tag:" + tag)).toList();
    }

    public boolean isEverything() {
        return equals(EVERYTHING);
    }

    /// Describes the scope, such as `shop: db, web`.
    public Phrase words() {
        var selected =
                takesWholeProjects()
                        ? Phrase.of("backup.scope.everything")
                        : Phrase.verbatim(String.join(", ", selectors()));
        return projects.isEmpty()
                ? selected
                : new Phrase.Joined(
                        ": ", List.of(Phrase.verbatim(String.join(", ", projects)), selected));
    }

    public boolean includesProject(String project) {
        return projects.isEmpty() || projects.contains(project);
    }

    /// Returns whether something is selected whatever its tags are.
    public boolean includes(String project, String name) {
        return includesProject(project) && (takesWholeProjects() || names.contains(name));
    }

    public boolean includes(Instance instance) {
        return includes(instance.project(), instance.name())
                || (includesProject(instance.project())
                        && Tags.of(instance).stream().anyMatch(tags::contains));
    }
}
