package dev.pileus.command;

import dev.pileus.model.backup.location.BackupStores;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupStore;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.text.Phrase;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The options that name the backups to restore or test, as a picocli mixin.
final class BackupLocationOptions {
    /// Labels an option that names a store. Its type is text, since Windows allows no colon in a
    /// `Path`.
    static final String LABEL = "DIR|restic:REPO";

    @Option(
            names = "--from",
            required = true,
            paramLabel = LABEL,
            description = "the folder or repository of the backups, or the folder of one backup")
    String from = "";

    @Option(
            names = "--backup",
            paramLabel = "ID",
            description =
                    "default: the newest whole archive of each instance and volume; one that has failed its test is restored only with this option")
    Optional<String> id = Optional.empty();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "whose backups to use, if --from has those of several clusters")
    String cluster = "";

    BackupLocation location(Invocation invocation) {
        var _ = source(from, invocation);
        return new BackupLocation(absolute(from, invocation), id.orElse(""), cluster);
    }

    /// Returns the store that an option names. A text that can name none is wrong usage.
    static BackupStore store(String typed, Invocation invocation) {
        try {
            return BackupStores.of(typed, invocation.directory());
        } catch (InvalidPathException | StoreException refused) {
            throw new CommandFailure(ErrorTexts.of(refused), CommandFailure.USAGE);
        }
    }

    /// Returns the store to read, and refuses a repository whose `restic:` was forgotten.
    static BackupStore source(String typed, Invocation invocation) {
        var store = store(typed, invocation);
        if (store instanceof BackupFolder folder && folder.isRepository()) {
            throw new CommandFailure(Phrase.of("backup.folder.prefix", store.location()));
        }
        return store;
    }

    /// Says that a store lists no backups, or that it is the folder of one.
    static Phrase whyEmpty(BackupStore store, String typed) {
        return store instanceof BackupFolder folder
                        && Files.exists(folder.path().resolve(BackupManifest.FILE))
                ? Phrase.of("backup.none.single", typed)
                : Phrase.of("backup.none", typed);
    }

    /// Leaves `..` in a folder's path to the system, since it may follow a link.
    static String absolute(String typed, Invocation invocation) {
        var store = store(typed, invocation);
        return store instanceof BackupFolder folder ? folder.path().toString() : store.location();
    }
}
