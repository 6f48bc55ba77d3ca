package dev.pileus.model.archives;

import dev.pileus.client.UploadSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// An archive to import, wherever it is stored.
public interface ArchiveSource extends UploadSource {
    /// An archive in a local file.
    record Local(Path file) implements ArchiveSource {
        @Override
        public String name() {
            return file.toString();
        }

        @Override
        public long size() {
            return file.toFile().length();
        }

        @Override
        public InputStream open() throws IOException {
            return Files.newInputStream(file);
        }
    }
}
