package dev.pileus.domain.backups;

import dev.pileus.api.yaml.YamlNode;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/// Writes and reads archives on this member's host. Failures are thrown as
/// [dev.pileus.api.ApiException].
public interface Archives {
    /// Fails with 400 unless this host can compress with the algorithm, such as `gzip -9`.
    void checkCompression(String algorithm);

    /// Starts writing a backup archive to a stream, compressed with the given algorithm. The stream
    /// is never closed.
    ArchiveWriter write(OutputStream output, String algorithm);

    /// Stores an untrusted archive until the result is closed, or until the daemon starts again.
    UploadedArchive receive(InputStream body);

    /// Creates the file of a stored backup, durably.
    void store(String file, Content content) throws InterruptedException;

    /// Returns the path of a stored backup.
    Path path(String file);

    /// Deletes the file of a stored backup, if it exists.
    void delete(String file);

    /// Writes the bytes of a stored backup.
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream output) throws InterruptedException;
    }

    /// An archive that is being written. Closing it before [#finish] leaves it without its end
    /// marker, so that no reader takes it for complete.
    interface ArchiveWriter extends AutoCloseable {
        void addText(String name, String text, Instant modified);

        /// Adds a directory tree to the archive. Its files may change while they are read.
        void addTree(String name, Path folder) throws InterruptedException;

        void finish() throws InterruptedException;

        @Override
        void close();
    }

    /// An untrusted backup archive that a client has uploaded for import. Not thread-safe.
    interface UploadedArchive extends AutoCloseable {
        /// Reads the whole archive and checks every entry.
        ///
        /// @throws dev.pileus.api.ApiException 400 if it is damaged or unsafe to unpack
        ArchiveContents inspect();

        /// Replaces the content of a folder with one directory of the inspected archive.
        ///
        /// @param ids the map by which the archived owners are shifted
        void extract(String directory, Path folder, DiskIdMap ids) throws InterruptedException;

        @Override
        void close();
    }

    /// The metadata and directory list found by inspecting an uploaded archive.
    ///
    /// @param index the content of [ArchiveKind#INDEX]
    /// @param instanceConfig the content of [ArchiveKind#INSTANCE_CONFIG]
    /// @param directories the archive's instance, volume and snapshot directories that hold files,
    ///   such as `backup/snapshots/snap0`
    record ArchiveContents(
            YamlNode index, Optional<YamlNode> instanceConfig, Set<String> directories) {
        public ArchiveContents {
            directories = Set.copyOf(directories);
        }
    }
}
