package dev.pileus.runtime.backups;

import dev.pileus.api.ApiException;
import dev.pileus.base.DirectoryTree;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.TimeSlice;
import dev.pileus.domain.backups.Archives;
import dev.pileus.domain.backups.Archives.ArchiveWriter;
import dev.pileus.domain.backups.Archives.UploadedArchive;
import dev.pileus.domain.transfer.VolumeDifferences;
import dev.pileus.runtime.FileModes;
import dev.pileus.runtime.LinuxOnly;
import dev.pileus.runtime.images.Compression;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Keeps stored backups and uploaded archives in a directory that only the daemon can read.
public final class ArchiveFolder implements Archives {
    private static final String INCOMING = "incoming-";

    /// The bytes that backups must leave free, since the database is usually on the same file
    /// system.
    private static final long RESERVE = 256L << 20;

    private final Path folder;
    private final long reserve;

    ArchiveFolder(Path folder, long reserve) {
        this.folder = folder.toAbsolutePath();
        this.reserve = reserve;
    }

    /// Opens a directory, which is created on first use. Deletes the uploads that an earlier daemon
    /// left.
    public static ArchiveFolder in(Path folder) {
        if (Files.isDirectory(folder)) {
            try (var left = Files.newDirectoryStream(folder, INCOMING + "*")) {
                left.forEach(DirectoryTree::deleteUnchecked);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new ArchiveFolder(folder, RESERVE);
    }

    @Override
    public void checkCompression(String algorithm) {
        var _ = compressor(algorithm);
    }

    private static List<String> compressor(String algorithm) {
        var compression = Compression.named(algorithm);
        compression.requireProgram("backup");
        return compression
                .packer(algorithm)
                .map(line -> List.of(line.split(" ", -1)))
                .orElse(List.of());
    }

    @Override
    public ArchiveWriter write(OutputStream output, String algorithm) {
        return new TarballWriter(output, compressor(algorithm));
    }

    @Override
    public UploadedArchive receive(InputStream body) {
        UploadedTarball upload;
        try {
            upload = new UploadedTarball(Files.createTempDirectory(created(), INCOMING));
        } catch (IOException e) {
            throw unstored(e);
        }
        try (var output = new SparingOutput(upload.file())) {
            TimeSlice.reading(body).transferTo(output);
            return upload;
        } catch (IOException e) {
            upload.close();
            VolumeDifferences.drain(body);
            throw e instanceof EOFException
                    ? new ApiException(400, "The upload ended early")
                    : unstored(e);
        } catch (RuntimeException e) {
            upload.close();
            throw e;
        }
    }

    @Override
    public void store(String file, Content content) throws InterruptedException {
        try {
            try (var output = new SparingOutput(created().resolve(file))) {
                content.writeTo(output);
            }
            DurableFiles.sync(folder.resolve(file));
            DurableFiles.sync(folder);
        } catch (IOException e) {
            throw unstored(e);
        }
    }

    @Override
    public Path path(String file) {
        return folder.resolve(file);
    }

    @Override
    public void delete(String file) {
        DirectoryTree.deleteUnchecked(path(file));
    }

    private Path created() throws IOException {
        LinuxOnly.require("Storing a backup");
        return Files.isDirectory(folder) ? folder : FileModes.createPrivateDirectories(folder);
    }

    private static ApiException unstored(IOException problem) {
        return new ApiException(500, "Cannot store the backup: " + problem.getMessage());
    }

    /// Writes a file, and fails once the free space of its file system falls below the reserve.
    private final class SparingOutput extends FileOutputStream {
        /// The bytes written between two checks of the free disk space.
        private static final int STEP = 4 << 20;

        private final FileStore disk = Files.getFileStore(folder);
        private long unchecked = STEP;

        SparingOutput(Path file) throws IOException {
            super(file.toFile());
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            if (unchecked >= STEP) {
                unchecked = 0;
                if (disk.getUsableSpace() < reserve) {
                    throw new IOException(
                            "less than %d MiB would be left on the disk of the server"
                                    .formatted(reserve >> 20));
                }
            }
            unchecked += length;
            super.write(bytes, from, length);
        }
    }
}
