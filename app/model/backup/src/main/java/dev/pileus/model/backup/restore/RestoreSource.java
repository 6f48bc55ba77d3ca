package dev.pileus.model.backup.restore;

import dev.pileus.model.backup.restore.BackupHistory.Archive;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The archives that a restore reads, from one backup or from several.
///
/// @param backup the one whose definitions count
/// @param archives by [BackupItem#label]
/// @param omissions what none of the backups can supply
/// @param remarks the cautions about the choice
record RestoreSource(
        StoredBackup backup,
        BackupScope scope,
        Map<String, Archive> archives,
        List<BackupOmission> omissions,
        List<Remark> remarks) {
    /// Returns all of one backup, and nothing without a manifest.
    static RestoreSource of(StoredBackup backup) {
        var archives = new LinkedHashMap<String, Archive>();
        backup.items().forEach(item -> archives.put(item.label(), new Archive(backup, item)));
        return new RestoreSource(
                backup,
                backup.manifest().map(BackupManifest::scope).orElse(BackupScope.EVERYTHING),
                archives,
                backup.manifest().map(BackupManifest::omissions).orElse(List.of()),
                List.of());
    }

    Archive archive(BackupItem item) {
        return Objects.requireNonNull(archives.get(item.label()));
    }

    /// Returns the IDs of the backups that hold some items, or else that of [#backup].
    List<String> ids(Stream<BackupItem> items) {
        var ids = items.map(one -> archive(one).backup().id()).distinct().sorted().toList();
        return ids.isEmpty() ? List.of(backup.id()) : ids.reversed();
    }

    /// Describes the archives as if they were one backup.
    BackupManifest manifest() {
        var own = BackupHistory.manifest(backup);
        return new BackupManifest(
                own.version(),
                own.startedAt(),
                own.finishedAt(),
                own.cluster(),
                scope,
                archives.values().stream().map(Archive::item).toList(),
                omissions);
    }

    /// Reads the definitions of [#backup], and adds those that only the archives of other backups
    /// need; blocks.
    BackupDefinitions definitions() {
        var own = backup.definitions();
        var read = new HashMap<String, BackupDefinitions>();
        var needs = new ArrayList<RestoreScope>();
        for (var one : archives.values()) {
            var other = one.backup();
            if (!other.name().equals(backup.name())) {
                needs.add(
                        new RestoreScope(
                                BackupHistory.manifest(other),
                                read.computeIfAbsent(other.name(), _ -> other.definitions()),
                                RestoreSelection.of(one.item())));
            }
        }
        if (needs.isEmpty()) {
            return own;
        }
        return new BackupDefinitions(
                merged(own.projects(), needs, RestoreScope::projects, one -> one.name()),
                merged(
                        own.profiles(),
                        needs,
                        RestoreScope::profiles,
                        one -> List.of(one.project(), one.name())),
                merged(
                        own.networks(),
                        needs,
                        RestoreScope::networks,
                        one -> List.of(one.definition().project(), one.definition().name())),
                merged(own.pools(), needs, RestoreScope::pools, one -> one.definition().name()),
                merged(own.groups(), needs, RestoreScope::groups, one -> one.name()),
                merged(
                        own.resources(),
                        needs,
                        RestoreScope::resources,
                        one -> List.of(one.collection(), one.project(), one.entry().path("name"))));
    }

    private static <T> List<T> merged(
            List<T> own,
            List<RestoreScope> needs,
            Function<RestoreScope, List<T>> part,
            Function<T, Object> key) {
        var known = own.stream().map(key).collect(Collectors.toCollection(HashSet::new));
        var all = new ArrayList<>(own);
        for (var one : needs.stream().map(part).flatMap(List::stream).toList()) {
            if (known.add(key.apply(one))) {
                all.add(one);
            }
        }
        return all;
    }
}
