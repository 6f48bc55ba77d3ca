package dev.pileus.model.backup.putback;

import dev.pileus.model.backup.files.ItemArchive;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// Names an archive in a store, without holding the manifest of its backup.
///
/// @param backup the name of the backup in the store
/// @param identity what the archive is a copy of
public record InstanceCopy(
        BackupStore store, String backup, Instant startedAt, DataIdentity identity) {
    public static InstanceCopy of(StoredBackup backup, BackupItem item) {
        return new InstanceCopy(backup.store(), backup.name(), backup.startedAt(), item.identity());
    }

    /// Lists the copies of an instance under any name, and those of its namesakes, newest first.
    /// Blocks.
    public static List<InstanceCopy> find(BackupStore store, DataIdentity instance) {
        return store.single()
                .map(Stream::of)
                .orElseGet(store::stream)
                .flatMap(backup -> backup.items().stream().map(item -> of(backup, item)))
                .filter(copy -> copy.identity.kind() == instance.kind())
                .filter(copy -> copy.isOf(instance) || copy.identity.name().equals(instance.name()))
                .toList();
    }

    /// Returns whether this is known to be a copy of an instance, and not of a namesake.
    public boolean isOf(DataIdentity instance) {
        return !instance.origin().isEmpty() && instance.origin().equals(identity.origin());
    }

    /// Reads the manifest anew; blocks.
    public ItemArchive open() {
        return archive(StoredBackup.read(store, backup), identity.name());
    }

    static ItemArchive archive(StoredBackup backup, String label) {
        return backup.requireManifest().items().stream()
                .filter(item -> item.label().equals(label))
                .findFirst()
                .map(item -> new ItemArchive(backup, item))
                .orElseThrow(
                        () -> new FailedException(Phrase.of("putback.absent", backup.id(), label)));
    }

    /// Returns the time, with the name or a mark if the archive is not plainly that of `instance`.
    public Phrase words(DataIdentity instance) {
        var key =
                !isOf(instance)
                        ? "putback.copy.namesake"
                        : identity.equals(instance) ? "putback.copy" : "putback.copy.renamed";
        return Phrase.of(key, new Phrase.FullMoment(startedAt), identity.name());
    }
}
