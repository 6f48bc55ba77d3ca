package dev.pileus.command;

import dev.pileus.model.internal.backup.restore.BackupLocation;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The options that name the backups to restore or test, as a picocli mixin.
final class BackupLocationOptions {
    @Option(
            names = "--from",
            required = true,
            paramLabel = "DIR",
            description = "the folder of the backups, or of one backup")
    Path from = Path.of("");

    @Option(
            names = "--backup",
            paramLabel = "ID",
            description =
                    "default: restore takes the newest whole archive of each, test the newest backup even if it is incomplete")
    Optional<String> id = Optional.empty();

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "whose backups to use, if DIR has those of several clusters")
    String cluster = "";

    BackupLocation location(String defaultId) {
        return new BackupLocation(from, id.orElse(defaultId), cluster);
    }
}
