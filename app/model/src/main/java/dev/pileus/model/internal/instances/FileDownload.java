package dev.pileus.model.internal.instances;

import dev.pileus.base.internal.FileNames;
import dev.pileus.base.internal.LocalFolder;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.FileCalls;
import dev.pileus.client.FileCalls.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;

/// One download from an instance.
final class FileDownload extends LocalDownload {
    private final FileCalls files;
    private final BiFunction<String, OptionalLong, LongConsumer> progress;

    FileDownload(FileCalls files, BiFunction<String, OptionalLong, LongConsumer> progress) {
        this.files = files;
        this.progress = progress;
    }

    @Override
    protected boolean isFolder(String wanted) {
        return files.stat(files.follow(wanted)).filter(Entry::isFolder).isPresent();
    }

    @Override
    protected Path draft(String wanted, Path drafts) throws IOException {
        var source = files.follow(wanted);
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
                recordMissing(source);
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
            recordMissing(source);
        }
    }

    private static void keepMode(Entry entry, Path copy) throws IOException {
        if (entry.mode().matches("[0-7]{1,4}")) {
            keepMode(Integer.parseInt(entry.mode(), 8), copy);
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
}
