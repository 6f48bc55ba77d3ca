package dev.pileus.model.backup.restic;

import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.backup.store.BackupNames;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Deletes and thins backups. Catalogs go first, so that a kill leaves each backup whole or gone,
/// and a part goes only if a deleted catalog has named it and no other does.
record ResticRemoval(ResticStore store) {
    private static final DateTimeFormatter RESTIC_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    /// Works as [BackupStore#remove], once there are no readers.
    int remove(List<String> deleted, Map<String, Set<String>> thinned, Consumer<Remark> problems)
            throws IOException {
        var listing = store.listing();
        // Comes first, so that an append-only repository gets no thinned copy each night.
        delete(deleted.stream().flatMap(name -> listing.catalog(name).stream()).toList());
        var replaced = new ArrayList<Snapshot>();
        for (var entry : thinned.entrySet()) {
            try {
                replaced.add(thin(entry.getKey(), entry.getValue()));
            } catch (IOException e) {
                problems.accept(
                        Remark.danger(
                                "retention.notThinned", entry.getKey(), ArchiveTransfer.reason(e)));
            }
        }
        delete(replaced);
        return replaced.size();
    }

    private void delete(List<Snapshot> catalogs) throws IOException {
        var unused = new LinkedHashSet<Snapshot>();
        for (var catalog : catalogs) {
            unused.addAll(belongingTo(catalog));
        }
        // Includes the duplicates that a killed `restic tag` leaves.
        store.forget(
                catalogs.stream()
                        .flatMap(one ->
                                store.listing().run(one.run()).stream()
                                        .filter(same -> same.original().equals(one.original())))
                        .toList());
        var listing = store.listing();
        for (var deleted : catalogs) {
            for (var other : listing.run(deleted.run())) {
                if (other.isCatalog()) {
                    unused.removeAll(belongingTo(other));
                }
            }
        }
        // A snapshot that restic could not read may be a catalog.
        if (listing.isWhole()) {
            store.forget(List.copyOf(unused));
        }
    }

    /// Adds the catalog of what remains, and returns the one that it replaces.
    private Snapshot thin(String name, Set<String> kept) throws IOException {
        var backup = StoredBackup.read(store, name);
        if (!backup.problems().isEmpty()) {
            throw new IOException(name + " has become unreadable");
        }
        var files = new ResticFiles(store, name);
        var whole = files.snapshot();
        var parts = new HashMap<>(files.catalog().parts());
        parts.keySet().retainAll(kept);
        var description = backup.requireManifest().thinned(kept).describe(backup.definitions());
        var tags = new HashMap<>(whole.tags());
        tags.put("backup", BackupNames.thinned(backup.id(), store.listing().names()::contains));
        tags.remove("added");
        // With today's date, it would displace the newest catalog in a user's `restic forget`.
        var time = backup.requireManifest().finishedAt().atZone(ZoneId.systemDefault());
        store.add(
                new ResticCatalog(description, parts), tags, "--time=" + RESTIC_TIME.format(time));
        return whole;
    }

    /// Returns the parts that a catalog names, its marks, and the results of its tests.
    private Set<Snapshot> belongingTo(Snapshot catalog) throws IOException {
        var listing = store.listing();
        var named =
                store.catalogs().read(catalog).parts().values().stream()
                        .map(ResticCatalog.Part::snapshot)
                        .collect(Collectors.toSet());
        var own = new HashSet<>(listing.marks(catalog));
        listing.run(catalog.run()).stream()
                .filter(snapshot -> named.contains(snapshot.original()) || snapshot.isTestResults())
                .forEach(own::add);
        return own;
    }
}
