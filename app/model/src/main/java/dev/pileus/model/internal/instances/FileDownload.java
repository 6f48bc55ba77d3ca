package dev.pileus.model.internal.instances;

import dev.pileus.base.internal.DurableFiles;
import dev.pileus.base.internal.FileNames;
import dev.pileus.base.internal.LocalFolder;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.FileCalls;
import dev.pileus.client.FileCalls.Entry;
import dev.pileus.model.internal.instances.FileTransfer.Downloaded;
import dev.pileus.trust.files.DirectoryTree;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;

/// One download from an instance, which records what it skips and renames.
final class FileDownload {
    private final FileCalls files;
    private final BiFunction<String, OptionalLong, LongConsumer> progress;
    private final List<String> missing = new ArrayList<>();
    private final Map<String, String> renamed = new HashMap<>();

    FileDownload(FileCalls files, BiFunction<String, OptionalLong, LongConsumer> progress) {
        this.files = files;
        this.progress = progress;
    }

    /// Downloads to a path that the user has chosen.
    Downloaded to(String wanted, Path target) throws IOException {
        var source = files.follow(wanted);
        boolean isFolder = files.stat(source).filter(Entry::isFolder).isPresent();
        if (Files.isDirectory(target)
                || (isFolder && Files.exists(target, LinkOption.NOFOLLOW_LINKS))) {
            throw new FileAlreadyExistsException(target.toString());
        }
        var drafts = Files.createTempDirectory(DurableFiles.directory(target), ".pileus-");
        try {
            DurableFiles.rename(draft(source, drafts), target);
            return new Downloaded(target, missing, renamed);
        } finally {
            DirectoryTree.delete(drafts);
        }
    }

    /// Downloads into a folder, under the names that the files have in the instance.
    Downloaded into(List<String> wanted, Path folder) throws IOException {
        var names = wanted.stream().map(FileDownload::name).toList();
        for (var name : names) {
            var taken =
                    FileNames.child(folder, name)
                            .filter(place -> Files.exists(place, LinkOption.NOFOLLOW_LINKS));
            if (taken.isPresent()) {
                throw new FileAlreadyExistsException(taken.get().toString());
            }
        }
        var local = new LocalFolder(folder, names);
        var drafts = Files.createTempDirectory(folder, ".pileus-");
        try {
            var last = folder;
            for (var source : wanted) {
                last = local.moveIn(draft(files.follow(source), drafts), name(source));
                recordName(source, last);
            }
            return new Downloaded(wanted.size() == 1 ? last : folder, missing, renamed);
        } finally {
            DirectoryTree.delete(drafts);
        }
    }

    private Path draft(String source, Path drafts) throws IOException {
        var entry = files.stat(source);
        if (entry.filter(found -> files.isSpecial(source, found)).isPresent()) {
            throw new IOException(source + " is not a regular file");
        }
        var part = drafts.resolve("part");
        if (entry.filter(Entry::isFolder).isPresent()) {
            fill(source, Files.createDirectory(part));
        } else {
            var size = entry.map(Entry::size).orElse(OptionalLong.empty());
            files.download(source, part, progress.apply(name(source), size));
            if (entry.isPresent()) {
                keepMode(entry.get(), part);
            }
        }
        return part;
    }

    private void fill(String folder, Path target) throws IOException {
        var entries = files.list(folder);
        var local = new LocalFolder(target, entries.keySet());
        for (var listed : entries.entrySet()) {
            var name = listed.getKey();
            var entry = listed.getValue();
            var source = FileTransfer.within(folder, name);
            if (!FileNames.isEntry(name)
                    || entry.type().equals("symlink")
                    || files.isSpecial(source, entry)) {
                missing.add(source);
            } else if (entry.isFolder()) {
                var place = local.createDirectory(name);
                recordName(source, place);
                fill(source, place);
            } else {
                copy(source, entry, local.createFile(name));
            }
        }
    }

    private void copy(String source, Entry entry, Path place) throws IOException {
        if (isDownloaded(source, entry, place)) {
            keepMode(entry, place);
            recordName(source, place);
        } else {
            missing.add(source);
        }
    }

    private void recordName(String source, Path place) {
        if (LocalFolder.isRenamed(name(source), place)) {
            renamed.put(source, String.valueOf(place.getFileName()));
        }
    }

    /// Applies the file's mode to the local copy, so that a key stays private and a script
    /// executable. The owner can always read and write the copy; group and others can never write
    /// it.
    private static void keepMode(Entry entry, Path copy) throws IOException {
        if (entry.mode().matches("[0-7]{1,4}")
                && copy.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            int mode = Integer.parseInt(entry.mode(), 8);
            Files.setAttribute(copy, "unix:mode", (mode & 0755) | 0600);
        }
    }

    private boolean isDownloaded(String source, Entry entry, Path target) throws IOException {
        try {
            files.download(source, target, progress.apply(name(source), entry.size()));
            return true;
        } catch (ClientException failure) {
            if (failure.failure() instanceof Failure.Refused) {
                Files.deleteIfExists(target);
                return false;
            }
            throw failure;
        }
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
