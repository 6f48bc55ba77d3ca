package dev.pileus.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.FileNames;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.backup.files.ArchivedFile;
import dev.pileus.model.backup.files.FileIndex;
import dev.pileus.model.backup.files.ItemArchive;
import dev.pileus.model.backup.files.LocalExtraction;
import dev.pileus.model.backup.restore.BackupChoice;
import dev.pileus.model.instances.files.LocalDownload;
import dev.pileus.model.text.Phrase;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `pileus backup extract`: gets a file or folder out of a backup, or lists a folder in it.
@Command(
        name = "extract",
        description = {
            "Copies a file or folder of a container or volume from a backup to this computer. Needs no cluster.",
            "Exits with 0 if the archive matches its checksum, also if it names links or devices that it left out, and with 1 otherwise."
        })
final class BackupExtractCommand extends ConsoleCommand {
    private static final String STANDARD_OUTPUT = "-";

    @Mixin private final BackupLocationOptions backups = new BackupLocationOptions();

    @Option(
            names = "--project",
            paramLabel = "PROJECT",
            description = "the project of the container or volume")
    Optional<String> project = Optional.empty();

    @Option(names = "--instance", paramLabel = "NAME", description = "the container")
    Optional<String> instance = Optional.empty();

    @Option(
            names = "--volume",
            paramLabel = "[POOL/]NAME[@MEMBER]",
            description = "the custom volume")
    Optional<String> volume = Optional.empty();

    @Option(
            names = "--bucket",
            paramLabel = "[POOL/]NAME[@MEMBER]",
            description = "the storage bucket, whose objects are its files")
    Optional<String> bucket = Optional.empty();

    @Parameters(paramLabel = "PATH", description = "the file or folder in the container or volume")
    String path = "";

    @Option(
            names = "--output",
            paramLabel = "FILE|FOLDER|-",
            description =
                    "the name of the copy, an existing folder to put it into, or - for standard output")
    Optional<String> output = Optional.empty();

    @Option(names = "--list", description = "only list PATH")
    boolean list;

    @Option(names = "--overwrite", description = "replace an existing file")
    boolean overwrite;

    @Option(
            names = "--keep-damaged",
            description = "keep what can be read of a damaged archive; still exits with 1")
    boolean keepDamaged;

    private boolean damaged;

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        BackupRestoreCommand.require(
                instance.isPresent() || volume.isPresent() || bucket.isPresent(),
                "extract.usage.subject");
        BackupRestoreCommand.require(list == output.isEmpty(), "extract.usage.action");
        BackupRestoreCommand.require(
                !path.isEmpty() && !output.equals(Optional.of("")), "extract.usage.empty");
        BackupRestoreCommand.require(!(keepDamaged && overwrite), "extract.usage.damaged");
        var archive = choose(invocation);
        var line = new ProgressLine(invocation);
        var target =
                output.filter(one -> !one.equals(STANDARD_OUTPUT)).map(one -> target(one, archive));
        var activity = Phrase.of("extract.progress", archive.item().title());
        // Progress goes to standard output, so it must not mix with a list or a file there.
        LongConsumer progress =
                target.isPresent() || (list && invocation.isInteractive())
                        ? bytes -> line.show(activity, bytes / (double) archive.item().bytes())
                        : _ -> {};
        try {
            if (target.isPresent()) {
                LocalDownload.requireFree(target.get(), overwrite);
                if (!Files.isDirectory(DurableFiles.directory(target.get()))) {
                    throw new NoSuchFileException(target.get().toString());
                }
            }
            var index =
                    FileIndex.scan(
                            archive,
                            output.map(_ -> path),
                            progress,
                            damage -> {
                                line.clear();
                                onDamage(archive, damage, invocation);
                            });
            line.clear();
            index.skipped().forEach(name -> invocation.warn(Phrase.of("extract.skipped", name)));
            if (target.isPresent()) {
                save(new LocalExtraction(index, progress), target.get(), line, invocation);
            } else if (list) {
                list(index, invocation);
            } else {
                stream(index, invocation);
            }
        } catch (CancellationException _) {
            throw new InterruptedException();
        } catch (FileAlreadyExistsException taken) {
            throw new CommandFailure(Phrase.of("extract.exists", String.valueOf(taken.getFile())));
        } catch (IOException failed) {
            throw new CommandFailure(
                    Phrase.of(
                            "extract.unwritable",
                            output.orElse(""),
                            ArchiveTransfer.reason(failed)));
        } finally {
            line.clear();
        }
        return damaged ? CommandFailure.FAILED : 0;
    }

    private ItemArchive choose(Invocation invocation) {
        var selection = BackupRestoreCommand.selection(project, instance, volume, bucket);
        var choice =
                BackupChoice.of(
                        backups.location(invocation),
                        invocation.directory(),
                        selection,
                        invocation.clock());
        choice.notices().forEach(invocation::warn);
        var archive = ItemArchive.of(choice, selection);
        var backup = archive.backup();
        invocation.warn(
                Phrase.of(
                        "restore.choice.origin",
                        backup.id(),
                        new Phrase.FullMoment(backup.startedAt()),
                        archive.item().title()));
        var refusals = choice.refusals(List.of(archive.item()));
        if (!refusals.isEmpty()) {
            throw new CommandFailure(refusals.getFirst().sentences());
        }
        choice.testCautions(List.of(archive.item()))
                .forEach(caution -> invocation.warn(caution.sentences()));
        choice.remarks().forEach(one -> invocation.warn(one.headline()));
        archive.refusal()
                .ifPresent(why -> {
                    throw new CommandFailure(
                            new Phrase.Joined(
                                    "\n  ",
                                    List.of(why, Phrase.verbatim(archive.restoreCommand()))));
                });
        archive.cautions().forEach(one -> invocation.warn(one.headline()));
        return archive;
    }

    /// Returns the path of the copy: as with `cp`, an existing folder gets it under its own name.
    private Path target(String typed, ItemArchive archive) {
        var place = Path.of(typed);
        var name = path.replaceFirst("/+$", "").replaceFirst("(?s).*/", "");
        return Files.isDirectory(place) || typed.endsWith("/")
                ? place.resolve(
                        FileNames.legal(
                                place, FileNames.isEntry(name) ? name : archive.item().name()))
                : place;
    }

    private void onDamage(ItemArchive archive, Phrase damage, Invocation invocation) {
        if (!keepDamaged) {
            throw new CommandFailure(
                    Phrase.of("extract.damaged.remedy", archive.backup().id(), damage));
        }
        if (!damaged) {
            invocation.warn(Phrase.of("extract.damaged.kept", damage));
        }
        damaged = true;
    }

    /// Writes the copy. If the program is stopped meanwhile, it ends after the drafts are deleted.
    private void save(
            LocalExtraction extraction, Path target, ProgressLine line, Invocation invocation)
            throws IOException {
        var worker = Thread.currentThread();
        var ended = new CompletableFuture<Boolean>();
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            if (!ended.isDone()) {
                                worker.interrupt();
                                ended.completeOnTimeout(false, 30, TimeUnit.SECONDS).join();
                            }
                        }));
        try {
            var saved = extraction.to(path, target, overwrite);
            line.clear();
            saved.details().forEach(invocation::warn);
            invocation.println(saved.summary());
        } finally {
            ended.complete(true);
        }
    }

    private void stream(FileIndex index, Invocation invocation) throws IOException {
        var file = index.follow(path);
        if (file.type() != ArchivedFile.Type.FILE) {
            throw new CommandFailure(Phrase.of("extract.stream", path));
        }
        if (invocation.environment().outIsTerminal()) {
            index.read(
                    List.of(file),
                    (_, content) ->
                            new InputStreamReader(content, UTF_8).transferTo(invocation.data()),
                    _ -> {});
            return;
        }
        // Unlike System.out, it reports a full disk or a closed pipe.
        var out = new FileOutputStream(FileDescriptor.out);
        index.read(List.of(file), (_, content) -> content.transferTo(out), _ -> {});
    }

    private void list(FileIndex index, Invocation invocation) {
        var entry = index.follow(path);
        var entries =
                entry.type() == ArchivedFile.Type.FOLDER ? index.children(path) : List.of(entry);
        Printable.table(entries.stream().map(BackupExtractCommand::row).toList())
                .forEach(invocation::println);
    }

    private static List<String> row(ArchivedFile file) {
        var suffix =
                switch (file.type()) {
                    case FOLDER -> "/";
                    case FILE -> "";
                    case LINK -> " -> " + file.target();
                    case MOUNT -> " [" + file.target() + "]";
                    case SPECIAL -> "|";
                };
        return file.type() == ArchivedFile.Type.MOUNT
                ? List.of("-", "-", "-", "-", file.name() + suffix)
                : List.of(
                        "%04o".formatted(file.mode()),
                        file.uid() + ":" + file.gid(),
                        Long.toString(file.size()),
                        file.modified().toString(),
                        file.name() + suffix);
    }
}
