package dev.pileus.model.backup.store;

import dev.pileus.model.archives.ArchiveSource;
import java.io.IOException;
import java.io.InputStream;

/// An archive or attachment of a backup. It can be read any number of times, from its start.
///
/// @param file relative to the backup, with `/`
/// @param size in bytes, as the manifest has it
public record StoredFile(BackupFiles files, String file, long size) implements ArchiveSource {
    @Override
    public String name() {
        return files.location() + "/" + file;
    }

    /// Opens the file; see [BackupFiles#open]. Does not compare its checksum.
    @Override
    public InputStream open() throws IOException {
        return files.open(file);
    }

    @Override
    public String toString() {
        return name();
    }
}
