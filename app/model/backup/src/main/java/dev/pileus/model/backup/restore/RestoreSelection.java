package dev.pileus.model.backup.restore;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupScope;
import java.util.Optional;

/// What to restore from a backup. An empty component matches any value.
public record RestoreSelection(
        Optional<BackupItem.Kind> kind, String project, String pool, String name, String member) {
    public static final RestoreSelection EVERYTHING = project("");

    public static RestoreSelection project(String project) {
        return new RestoreSelection(Optional.empty(), project, "", "", "");
    }

    public static RestoreSelection instance(String project, String name) {
        return new RestoreSelection(Optional.of(BackupItem.Kind.INSTANCE), project, "", name, "");
    }

    public static RestoreSelection volume(String project, String pool, String name, String member) {
        return new RestoreSelection(
                Optional.of(BackupItem.Kind.VOLUME), project, pool, name, member);
    }

    public static RestoreSelection of(BackupItem item) {
        return new RestoreSelection(
                Optional.of(item.kind()), item.project(), item.pool(), item.name(), item.member());
    }

    /// Returns whether a backup was asked to hold all of the selected project, or of all projects.
    boolean isWithin(BackupScope scope) {
        return scope.takesWholeProjects() && scope.includesProject(project);
    }

    boolean isSingle() {
        return kind.isPresent();
    }

    /// Returns whether everything in a project is selected.
    boolean covers(String other) {
        return !isSingle() && matches(project, other);
    }

    public boolean includes(BackupItem item) {
        return covers(item.project())
                || (kind.equals(Optional.of(item.kind()))
                        && name.equals(item.name())
                        && matches(project, item.project())
                        && matches(pool, item.pool())
                        && matches(member, item.member()));
    }

    private static boolean matches(String wanted, String value) {
        return wanted.isEmpty() || wanted.equals(value);
    }
}
