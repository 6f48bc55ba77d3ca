package dev.pileus.model.instances.files;

import dev.pileus.base.FileNames;
import dev.pileus.base.LocalFolder;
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
        if (entry.isEmpty()) {
            files.download(source, part, progress.apply(name(source), OptionalLong.empty()));
        } else if (entry.get().isFolder()) {
            fill(source, entry.get(), Files.createDirectory(part));
        } else {
            download(source, entry.get(), Files.createFile(part));
        }
        return part;
    }

    private void fill(String folder, Entry own, Path target) throws IOException {
        protect(mode(own), target);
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
                fill(source, entry, place);
            } else {
                copy(source, entry, local.createFile(name));
            }
        }
        keepMode(mode(own), target);
    }

    /// Records a file that the server refuses as missing.
    private void copy(String source, Entry entry, Path place) throws IOException {
        try {
            download(source, entry, place);
            recordName(source, place);
        } catch (ClientException failure) {
            if (!(failure.failure() instanceof Failure.Refused)) {
                throw failure;
            }
            Files.deleteIfExists(place);
            recordMissing(source);
        }
    }

    private void download(String source, Entry entry, Path target) throws IOException {
        protect(mode(entry), target);
        files.download(source, target, progress.apply(name(source), entry.size()));
        keepMode(mode(entry), target);
    }

    /// Takes a file whose mode the server does not tell for private.
    private static int mode(Entry entry) {
        return entry.mode().matches("[0-7]{1,4}") ? Integer.parseInt(entry.mode(), 8) : 0;
    }
}
