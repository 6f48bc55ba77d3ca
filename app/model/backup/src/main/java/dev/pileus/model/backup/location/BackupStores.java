package dev.pileus.model.backup.location;

import dev.pileus.base.ProcessVariables;
import dev.pileus.model.backup.restic.ResticLocation;
import dev.pileus.model.backup.restic.ResticStore;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.StoreException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/// Knows the kinds of stores.
public final class BackupStores {
    private BackupStores() {}

    /// Returns the store for a typed text or a [BackupStore#location]. Does not contact it.
    ///
    /// @param configuration the console's configuration directory
    /// @throws InvalidPathException if the text can name no folder
    /// @throws StoreException if the text of a repository is refused
    public static BackupStore of(String location, Path configuration) {
        return ResticLocation.matches(location)
                ? ResticStore.of(location, configuration, ProcessVariables.ofThisProcess())
                : new BackupFolder(Path.of(location));
    }
}
