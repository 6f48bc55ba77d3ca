package dev.pileus.model.backup.restic;

import dev.pileus.model.backup.store.BackupNames;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The snapshots of Pileus in a repository at one moment, grouped into backups.
final class ResticListing {
    private final List<Snapshot> snapshots;
    private final boolean whole;
    private final @Nullable Phrase unread;
    private final Map<String, List<Snapshot>> runs;

    /// By name, the catalog of each backup, and the last snapshot of each run that has none.
    private final TreeMap<String, Snapshot> backups = new TreeMap<>();

    /// Groups snapshots.
    ///
    /// @param whole false if restic has skipped a snapshot that it could not read
    /// @param unread why it has skipped one that need not be damaged
    ResticListing(List<Snapshot> snapshots, boolean whole, @Nullable Phrase unread) {
        this.snapshots = snapshots.stream().sorted(Comparator.comparing(Snapshot::time)).toList();
        this.whole = whole;
        this.unread = unread;
        runs =
                this.snapshots.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Snapshot::run, LinkedHashMap::new, Collectors.toList()));
        var seen = new HashSet<String>();
        this.snapshots.stream()
                .filter(one -> one.isCatalog() && seen.add(one.original()))
                .forEach(one -> add(one.backup(), one));
        for (var run : runs.values()) {
            if (run.stream().noneMatch(Snapshot::isCatalog)
                    && !run.stream().allMatch(Snapshot::isTestResults)) {
                add(BackupNames.idOf(run.getLast().backup()) + BackupNames.PARTIAL, run.getLast());
            }
        }
    }

    /// Moves a backup to the next free ID if another computer has taken its name at the same time.
    private void add(String name, Snapshot snapshot) {
        var id = BackupNames.idOf(name);
        var free =
                backups.containsKey(name)
                        ? BackupNames.freeId(
                                BackupNames.ID.parse(id, Instant::from),
                                snapshots.stream()
                                        .map(Snapshot::backup)
                                        .collect(
                                                Collectors.toCollection(
                                                        () -> new HashSet<>(backups.keySet()))))
                        : id;
        backups.put(free + name.substring(id.length()), snapshot);
    }

    ResticListing with(Snapshot added) {
        return new ResticListing(
                Stream.concat(snapshots.stream(), Stream.of(added)).toList(), whole, unread);
    }

    /// Returns the names, newest first.
    List<String> names() {
        return List.copyOf(backups.descendingKeySet());
    }

    Optional<Snapshot> catalog(String name) {
        return Optional.ofNullable(backups.get(name)).filter(Snapshot::isCatalog);
    }

    Optional<String> nameOf(String run) {
        return names().stream()
                .filter(name -> catalog(name).filter(one -> one.run().equals(run)).isPresent())
                .findFirst();
    }

    boolean isWhole() {
        return whole;
    }

    List<Snapshot> run(String run) {
        return runs.getOrDefault(run, List.of());
    }

    /// Finds a snapshot of a run by the ID that it had at first, or by the beginning of that.
    Optional<Snapshot> find(String run, String original) {
        return run(run).stream().filter(one -> one.original().startsWith(original)).findFirst();
    }

    /// Finds likewise a snapshot whose absence is damage.
    ///
    /// @throws StoreException if restic may only have failed to read it
    Optional<Snapshot> findNeeded(String run, String original) {
        var found = find(run, original);
        if (found.isEmpty() && unread != null) {
            throw new StoreException(unread);
        }
        return found;
    }

    /// Returns, for each backup with a catalog, the newest results of tests from each computer.
    List<Snapshot> testResults() {
        var newest = new LinkedHashMap<List<String>, Snapshot>();
        for (var snapshot : snapshots) {
            if (snapshot.isTestResults() && nameOf(snapshot.run()).isPresent()) {
                newest.put(List.of(snapshot.run(), snapshot.tag("writer")), snapshot);
            }
        }
        return List.copyOf(newest.values());
    }

    /// Returns the marks of damage of a catalog's backup.
    List<Snapshot> marks(Snapshot catalog) {
        return run(catalog.run()).stream()
                .filter(one ->
                        one.file().equals(Snapshot.MARK) && one.backup().equals(catalog.backup()))
                .toList();
    }

    /// Returns the snapshots of the run that is listed under a name; none if it has a catalog.
    List<Snapshot> uncatalogued(String name) {
        var last = backups.get(name);
        return last == null || last.isCatalog() ? List.of() : run(last.run());
    }

    /// Returns the snapshots of a cluster's runs that have no catalog.
    List<Snapshot> withoutCatalog(String cluster) {
        return names().stream()
                .flatMap(name -> uncatalogued(name).stream())
                .filter(snapshot -> snapshot.isOf(cluster))
                .toList();
    }

    /// Returns the [Snapshot#file] of each of a cluster's snapshots.
    Set<String> files(String cluster) {
        return snapshots.stream()
                .filter(snapshot -> snapshot.isOf(cluster))
                .map(Snapshot::file)
                .collect(Collectors.toSet());
    }

    /// Returns likewise those of its backups that have a catalog and no mark of damage.
    Set<String> filesOfBackups(String cluster) {
        return backups.values().stream()
                .filter(Snapshot::isCatalog)
                .filter(catalog -> catalog.isOf(cluster) && marks(catalog).isEmpty())
                .flatMap(catalog -> run(catalog.run()).stream())
                .map(Snapshot::file)
                .collect(Collectors.toSet());
    }
}
