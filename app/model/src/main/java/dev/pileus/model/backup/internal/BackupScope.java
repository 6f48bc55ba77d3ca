package dev.pileus.model.backup.internal;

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

    public boolean includesProject(String project) {
        return projects.isEmpty() || projects.contains(project);
    }

    public boolean includes(String project, String name) {
        return includesProject(project) && (names.isEmpty() || names.contains(name));
    }
}
