package dev.pileus.model.backup.retention;

import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.backup.worth.Merit;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The archives that stay, of the backups that are newer than the one being decided.
final class Survivors {
    private final BackupWorth worth;
    private final Map<DataIdentity, List<Copy>> copies = new HashMap<>();

    /// An archive with its backup.
    record Copy(StoredBackup backup, BackupItem item) {}

    Survivors(BackupWorth worth) {
        this.worth = worth;
    }

    /// Adds archives that are older than those before. One that may lack files replaces none.
    void add(StoredBackup backup, List<BackupItem> items) {
        for (var item : items) {
            if (!backup.requireManifest().mayLackFiles(item)) {
                copies.computeIfAbsent(item.identity(), _ -> new ArrayList<>())
                        .add(new Copy(backup, item));
            }
        }
    }

    /// Returns the newest copy that has all merits of an archive. Prefers backups that lack
    /// nothing, so that a damaged one is found before it displaces a good one.
    Optional<Copy> replacement(StoredBackup backup, BackupItem item) {
        var able = having(worth.merits(backup, item), item);
        return able.stream()
                .filter(copy -> copy.backup().requireManifest().lacksNothing())
                .findFirst()
                .or(() -> able.stream().findFirst());
    }

    /// Returns the archives of a backup that have no replacement, except ephemeral instances.
    List<BackupItem> irreplaceable(StoredBackup backup) {
        return backup.items().stream()
                .filter(item -> item.instance() == null || !item.instance().ephemeral())
                .filter(item -> replacement(backup, item).isEmpty())
                .toList();
    }

    /// Says why those archives stay.
    List<Phrase> reasons(StoredBackup backup, List<BackupItem> irreplaceable) {
        var byMerits = new LinkedHashMap<List<Merit>, List<DataIdentity>>();
        for (var item : irreplaceable) {
            byMerits.computeIfAbsent(distinction(backup, item), _ -> new ArrayList<>())
                    .add(item.identity());
        }
        return byMerits.entrySet().stream()
                .map(alike -> reason(alike.getKey(), DataIdentity.names(alike.getValue())))
                .toList();
    }

    private static Phrase reason(List<Merit> merits, Phrase names) {
        return merits.stream()
                .map(Merit::words)
                .reduce((first, second) -> Phrase.of("retention.merits", first, second))
                .map(words -> Phrase.of("retention.bestCopy", names, words))
                .orElseGet(() -> Phrase.of(RetentionDecision.LAST_COPY, names));
    }

    /// Returns the first merit that no newer copy has, or else all, which none has together.
    /// Returns none if there is no newer copy.
    private List<Merit> distinction(StoredBackup backup, BackupItem item) {
        if (!copies.containsKey(item.identity())) {
            return List.of();
        }
        var merits = new ArrayList<>(worth.merits(backup, item));
        List.copyOf(merits).forEach(merit -> merits.removeAll(merit.implied()));
        return merits.stream()
                .filter(merit -> having(Set.of(merit), item).isEmpty())
                .findFirst()
                .map(List::of)
                .orElse(merits);
    }

    private List<Copy> having(Set<Merit> merits, BackupItem item) {
        return copies.getOrDefault(item.identity(), List.of()).stream()
                .filter(copy -> worth.merits(copy.backup(), copy.item()).containsAll(merits))
                .toList();
    }
}
