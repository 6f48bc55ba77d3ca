package dev.pileus.desktop.backup;

import dev.pileus.client.FileCalls.Entry;
import dev.pileus.desktop.files.FileSource;
import dev.pileus.desktop.files.TransferLine;
import dev.pileus.model.backup.files.ArchivedFile;
import dev.pileus.model.backup.files.FileIndex;
import dev.pileus.model.backup.files.LocalExtraction;
import dev.pileus.model.instances.files.FileTransfer.Downloaded;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/// The files in an archive of a backup.
record BackupFileSource(FileIndex index, TransferLine line) implements FileSource {
    @Override
    public Listing list(String wanted) {
        return new Listing(
                index.follow(wanted).path(),
                index.children(wanted).stream()
                        .map(file -> Map.entry(file.name(), entry(file)))
                        .toList());
    }

    /// Shares the texts, since a folder may have hundreds of thousands of entries.
    private static Entry entry(ArchivedFile file) {
        return new Entry(
                switch (file.type()) {
                    case FOLDER, MOUNT -> "directory";
                    case FILE -> "file";
                    case LINK -> "symlink";
                    case SPECIAL -> "other";
                },
                Integer.toOctalString(010000 | file.mode()).substring(1).intern(),
                String.valueOf(file.uid()).intern(),
                String.valueOf(file.gid()).intern(),
                file.modified(),
                file.type() == ArchivedFile.Type.FILE
                        ? OptionalLong.of(file.size())
                        : OptionalLong.empty());
    }

    @Override
    public Downloaded download(String wanted, Path target) throws IOException {
        return extraction().to(wanted, target, true);
    }

    @Override
    public Downloaded downloadAll(List<String> wanted, Path folder) throws IOException {
        return extraction().into(wanted, folder);
    }

    private LocalExtraction extraction() {
        var item = index.source().item();
        return new LocalExtraction(
                index, line.progress(item.title(), OptionalLong.of(item.bytes())));
    }
}
