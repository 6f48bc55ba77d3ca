package dev.pileus.command;

import dev.pileus.model.backup.restic.ResticLocation;
import dev.pileus.model.backup.run.BackupSettings;
import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.state.Tags;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The options that say what a backup holds, as a picocli mixin.
final class BackupOptions {
    @Option(
            names = "--project",
            paramLabel = "PROJECT",
            description = "only this project; may be repeated")
    List<String> projects = new ArrayList<>();

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            description =
                    "only the instances with this tag at each run, and any NAME; may be repeated")
    List<String> tags = new ArrayList<>();

    @Option(
            names = "--compression",
            paramLabel = "gzip|zstd|xz|none",
            description = "default: gzip; only none for restic")
    String compression = "";

    @Mixin private final ConsistencyOptions consistency = new ConsistencyOptions();

    @Parameters(
            paramLabel = "NAME",
            description = "only these instances, with their volumes, and custom volumes")
    List<String> names = new ArrayList<>();

    boolean isGiven() {
        return !projects.isEmpty()
                || !compression.isEmpty()
                || !names.isEmpty()
                || !tags.isEmpty()
                || !consistency.value().equals(Consistency.DEFAULT);
    }

    BackupSettings settings(String to, Invocation invocation) {
        if (to.isEmpty()) {
            throw new CommandFailure(Phrase.of("backup.folder.empty"), CommandFailure.USAGE);
        }
        if (ResticLocation.matches(to) && !compression.isEmpty() && !compression.equals("none")) {
            throw new CommandFailure(
                    Phrase.of("backup.compression.deduplicated", compression),
                    CommandFailure.USAGE);
        }
        for (var tag : tags) {
            if (!Tags.isName(tag)) {
                throw new CommandFailure(Phrase.of("tags.name.bad", tag), CommandFailure.USAGE);
            }
        }
        try {
            return new BackupSettings(
                    BackupLocationOptions.absolute(to, invocation),
                    new BackupScope(projects, names, tags),
                    compression,
                    consistency.value());
        } catch (FailedException wrong) {
            throw new CommandFailure(wrong.words(), CommandFailure.USAGE);
        }
    }
}
