package dev.pileus.model.backup.store;

import java.util.List;
import java.util.stream.Stream;

/// The backups that a store had at one moment. Lets the parts of a plan share one listing.
///
/// @param names newest first
public record BackupListing(BackupStore store, List<String> names) {
    /// Lists a store, which need not exist yet; blocks.
    public static BackupListing of(BackupStore store) {
        return new BackupListing(store, store.exists() ? store.names() : List.of());
    }

    /// Reads the backups one by one.
    public Stream<StoredBackup> stream() {
        return names.stream().map(name -> StoredBackup.read(store, name));
    }
}
