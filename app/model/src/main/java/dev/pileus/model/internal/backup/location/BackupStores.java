package dev.pileus.model.internal.backup.location;

import dev.pileus.model.internal.backup.store.BackupFolder;
import dev.pileus.model.internal.backup.store.BackupStore;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/// Knows the kinds of stores.
public final class BackupStores {
    private BackupStores() {}

    /// Returns the store for a typed text or a [BackupStore#location]. Does not contact it.
    ///
    /// @param configuration the console's configuration directory
    /// @throws InvalidPathException if the text can name no folder
    public static BackupStore of(String location, Path configuration) {
        return new BackupFolder(Path.of(location));
    }
}
