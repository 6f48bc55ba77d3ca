package dev.pileus.model.backup.export;

import dev.pileus.api.Operation;
import dev.pileus.base.DirectoryTree;
import dev.pileus.base.DurableFiles;
import dev.pileus.client.BackupCalls.ExportOptions;
import dev.pileus.client.BackupCalls.ExportProgress;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.backup.run.LiveExport;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Affecting;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.files.PrivateFiles;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Exports an instance or a custom volume to a file on this computer. The file gets its name only
/// when it is complete, and the server keeps no backup.
///
/// @param subject an instance or a volume
/// @param replaces whether an existing file may be overwritten
/// @param live present if a running instance writes to the subject
public record ExportPlan(
        Entity subject,
        Path file,
        boolean withSnapshots,
        boolean replaces,
        StockCommands commands,
        Optional<LiveExport> live)
        implements StepPlan, Affecting {
    private static final Map<String, String> COMPRESSIONS =
            Map.of(
                    "tar", "none", "gz", "gzip", "tgz", "gzip", "xz", "xz", "zst", "zstd", "bz2",
                    "bzip2");

    /// The overall progress (0 to 1) once the server has written the archive and the download
    /// begins.
    private static final double PACKED = 0.5;

    /// Returns why an export cannot be written to a path; empty if it can. Reads the file system.
    public static Optional<Phrase> fault(Path file) {
        var folder = file.toAbsolutePath().getParent();
        if (folder == null
                || Files.isDirectory(file)
                || (Files.exists(file) && !Files.isRegularFile(file))) {
            return Optional.of(Phrase.of("exports.file.special"));
        }
        if (!Files.isDirectory(folder)) {
            return Optional.of(Phrase.of("exports.folder.none"));
        }
        return Files.isWritable(folder)
                ? Optional.empty()
                : Optional.of(Phrase.of("exports.file.denied"));
    }

    /// Returns this plan with what was read about the instances that write to its subject.
    public ExportPlan with(PlanFacts facts) {
        var read = facts.find(new LiveExport.Planning(subject, file)).orElse(Optional.empty());
        return new ExportPlan(subject, file, withSnapshots, replaces, commands, read);
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var effects = new ArrayList<>(live.map(LiveExport::interruptions).orElse(List.of()));
        if (replaces) {
            effects.add(Effect.overwritten(Affected.Type.FILE.named(file.toString())));
        }
        return effects;
    }

    @Override
    public List<Remark> obstacles() {
        return live.map(export -> export.obstacles(compression())).orElse(List.of());
    }

    private String title() {
        return new InstanceKey(subject.project(), subject.name()).title();
    }

    @Override
    public String key() {
        return "exports.export.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(title(), file.toString());
    }

    @Override
    public boolean isNoticed() {
        return live.filter(export -> !export.interruptions().isEmpty()).isPresent();
    }

    @Override
    public boolean isDestructive() {
        return replaces;
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return Optional.of(Phrase.of("exports.export.replace", file.toString()))
                .filter(_ -> replaces);
    }

    @Override
    public String effectHead() {
        return "exports.file";
    }

    @Override
    public List<Step> steps() {
        var action = Phrase.of(withSnapshots ? "exports.export.with" : "exports.export.without");
        return List.of(
                new Step(
                        title(),
                        action,
                        Phrase.verbatim(file.toString()),
                        command(),
                        new Export(this)));
    }

    /// Returns the compression algorithm that matches the file's extension; empty for the server's
    /// default.
    private String compression() {
        var name = file.toString().toLowerCase(Locale.ROOT);
        return COMPRESSIONS.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "");
    }

    private String command() {
        var command =
                subject instanceof Entity.Volume volume
                        ? commands.command("storage volume export")
                                .arguments(
                                        commands.named(volume.pool()),
                                        volume.name(),
                                        file.toString())
                                .flag("--target", volume.location())
                        : commands.command("export")
                                .arguments(commands.named(subject.name()), file.toString());
        if (!withSnapshots) {
            command.flag(subject instanceof Entity.Volume ? "--volume-only" : "--instance-only");
        }
        return command.flag("--compression", compression()).project(subject.project()).line();
    }

    private void export(StepContext context) throws IOException {
        var fault = fault(file);
        if (fault.isPresent()) {
            throw unwritable(fault.get());
        }
        if (!replaces && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        var folder = DurableFiles.directory(file);
        PrivateFiles.check(folder);
        // Downloads into a temporary folder: the API client overwrites its target, and a file with
        // the final name may appear meanwhile.
        var drafts = Files.createTempDirectory(folder, ".export-");
        var complete = drafts.resolve("archive");
        try {
            PrivateFiles.restrictAcl(drafts);
            if (live.isPresent()) {
                live.get().write(context, complete, compression(), withSnapshots);
            } else {
                ArchiveTransfer.onServer(
                        () -> download(context.server(), complete, new Reporter(file, context)));
            }
            if (replaces) {
                DurableFiles.rename(complete, file);
            } else {
                Files.move(complete, file);
            }
            DurableFiles.syncName(file);
        } catch (UncheckedIOException local) {
            throw Objects.requireNonNull(local.getCause());
        } finally {
            DirectoryTree.delete(drafts);
        }
    }

    private void download(ServerApi server, Path target, ExportProgress progress) {
        var options = new ExportOptions(withSnapshots, compression());
        if (subject instanceof Entity.Volume(var pool, var project, var name, var member)) {
            server.backups().exportVolume(project, pool, member, name, options, target, progress);
        } else {
            server.backups()
                    .exportInstance(subject.project(), subject.name(), options, target, progress);
        }
    }

    private FailedException unwritable(Phrase reason) {
        return new FailedException(Phrase.of("exports.file.unwritable", file.toString(), reason));
    }

    private record Export(ExportPlan plan) implements Task {
        @Override
        public void run(StepContext context) {
            try {
                plan.export(context);
            } catch (FileAlreadyExistsException taken) {
                throw new FailedException(Phrase.of("exports.file.taken", plan.file.toString()));
            } catch (IOException failure) {
                throw plan.unwritable(ArchiveTransfer.reason(failure));
            }
        }
    }

    /// Reports the progress, and ends the export if it is cancelled or does not fit on the disk.
    private static final class Reporter implements ExportProgress {
        private final Path file;
        private final StepContext context;
        private @Nullable LongConsumer downloaded;

        Reporter(Path file, StepContext context) {
            this.file = file;
            this.context = context;
        }

        /// Reports the progress of the server's backup operation. If the user cancels but the
        /// operation cannot be cancelled, keeps waiting, since the backup can be deleted only after
        /// it ends.
        @Override
        public void packing(Operation operation) {
            try {
                context.share().accept(PACKED * operation.share().orElse(0));
            } catch (FailedException stopped) {
                if (operation.mayCancel()) {
                    throw stopped;
                }
            }
        }

        @Override
        public void downloading(long done, long total) {
            if (downloaded == null) {
                requireSpace(total, done);
                downloaded = ArchiveTransfer.progress(total, PACKED, 1, context);
            }
            downloaded.accept(done);
        }

        private void requireSpace(long total, long done) {
            var folder = file.toAbsolutePath().resolveSibling("").toFile();
            long free = folder.getUsableSpace() + done;
            // Skips the free-space check if the file system reports a capacity of 0, as some
            // network file systems do.
            if (folder.getTotalSpace() > 0 && total > free) {
                throw new FailedException(
                        Phrase.of(
                                "exports.disk.full",
                                folder.toString(),
                                new Phrase.Bytes(total),
                                new Phrase.Bytes(free)));
            }
        }
    }
}
