package dev.pileus.model.backup.files;

import dev.pileus.base.ShellWords;
import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.backup.restore.RestoreSelection;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.ItemTitles;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The archive of one instance or volume in a backup.
public record ItemArchive(StoredBackup backup, BackupItem item) {
    /// Returns the archive that a restore of one instance or volume would take.
    ///
    /// @throws FailedException if there is none, or the name is ambiguous
    public static ItemArchive of(BackupChoice choice, RestoreSelection selection) {
        var found = choice.items().stream().filter(selection::includes).toList();
        if (found.size() > 1) {
            var labels = found.stream().map(BackupItem::label).collect(Collectors.joining(", "));
            throw new FailedException(Phrase.of("restore.selection.several", labels));
        }
        if (found.isEmpty()) {
            var backup = choice.backup();
            throw new FailedException(
                    backup.requireManifest().items().stream().anyMatch(selection::includes)
                            ? Phrase.of("extract.allDamaged", selection.name(), backup.id())
                            : Phrase.of("restore.selection.none", selection.name()));
        }
        return new ItemArchive(choice.backupOf(found.getFirst()), found.getFirst());
    }

    /// Returns why its files cannot be listed: it holds a disk image.
    public Optional<Phrase> refusal() {
        var instance = item.instance();
        var volume = item.volume();
        if (instance != null && instance.isVirtualMachine()) {
            return Optional.of(Phrase.of("extract.machine", item.name()));
        }
        return volume == null || volume.hasFiles() || volume.contentType().isEmpty()
                ? Optional.empty()
                : Optional.of(Phrase.of("extract.image", item.name()));
    }

    /// Returns the command line that restores it beside the original.
    public String restoreCommand() {
        boolean isInstance = item.kind() == BackupItem.Kind.INSTANCE;
        return Stream.of(
                        "--from",
                        backup.store().location(),
                        "--backup",
                        backup.id(),
                        "--project",
                        item.project(),
                        isInstance ? "--instance" : "--volume",
                        item.label().substring(item.project().length() + 1),
                        "--name",
                        item.name() + "-restored")
                .map(ShellWords::forTerminal)
                .collect(Collectors.joining(" ", "pileus backup restore ", ""));
    }

    /// Returns a caution if it has failed its test; blocks.
    ///
    /// @param configuration the console's configuration directory
    public List<Remark> failedTests(Path configuration) {
        return BackupWorth.read(configuration, backup.store()).failures(backup, List.of(item));
    }

    /// Returns what may be wrong with its files although the checksum matches.
    public List<Remark> cautions() {
        var cautions = new ArrayList<Remark>();
        if (item.capture().method() == Capture.Method.RUNNING) {
            cautions.add(Remark.caution("extract.running", ItemTitles.of(item.label())));
        }
        if (backup.requireManifest().mayLackFiles(item)) {
            cautions.add(Remark.caution("extract.mayLackFiles", ItemTitles.of(item.label())));
        }
        return cautions;
    }
}
