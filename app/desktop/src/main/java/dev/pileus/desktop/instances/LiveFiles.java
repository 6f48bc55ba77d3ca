package dev.pileus.desktop.instances;

import dev.pileus.client.FileCalls;
import dev.pileus.desktop.files.FileSource;
import dev.pileus.model.instances.files.FileTransfer;
import dev.pileus.model.instances.files.FileTransfer.Downloaded;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/// The files that an instance has now.
record LiveFiles(FileCalls files, FileTransfer transfer) implements FileSource {
    @Override
    public Listing list(String wanted) {
        var place = files.follow(wanted);
        return new Listing(
                place,
                files.list(place).entrySet().stream()
                        .sorted(Comparator.comparing(file -> !file.getValue().isFolder()))
                        .toList());
    }

    @Override
    public Downloaded download(String wanted, Path target) throws IOException {
        return transfer.download(wanted, target);
    }

    @Override
    public Downloaded downloadAll(List<String> wanted, Path folder) throws IOException {
        return transfer.downloadAll(wanted, folder);
    }
}
