package dev.pileus.domain.recovery;

import dev.pileus.api.ApiException;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.domain.storage.PoolVolume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/// Reads and replaces the `backup.yaml` in an instance's volume. It lies outside of the guest's
/// root, but an image or an import can put anything under that name, so links are never followed.
final class RecordFile {
    private static final String NAME = "backup.yaml";
    private static final int LARGEST = YamlReader.LIMIT_MIB << 20;

    private RecordFile() {}

    /// Returns the file's content; empty if it is missing, too large or no regular file.
    static Optional<byte[]> read(PoolVolume volume) {
        return whileMounted(volume, RecordFile::content);
    }

    /// Replaces the file atomically, unless it has this text.
    static void write(PoolVolume volume, String text) {
        var _ = whileMounted(volume, file -> replace(file, text));
    }

    private static Optional<byte[]> content(Path file) throws IOException {
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.size(file) <= LARGEST
                ? Optional.of(LimitedInput.bytes(file, LARGEST))
                : Optional.empty();
    }

    private static Path replace(Path file, String text) throws IOException {
        if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            // A file cannot be renamed over a directory.
            DurableFiles.rename(
                    file, Files.createTempDirectory(DurableFiles.directory(file), NAME + "."));
        }
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        var former = content(file);
        if (former.isEmpty()) {
            DurableFiles.write(file, text, "rw-------");
        } else if (!Arrays.equals(former.get(), bytes)) {
            swap(file, bytes);
        }
        return file;
    }

    /// Replaces a record without syncing the directory, which would double the time. A power loss
    /// then leaves the old or the new record.
    private static void swap(Path file, byte[] bytes) throws IOException {
        var draft = Files.createTempFile(DurableFiles.directory(file), ".", ".new");
        try {
            DurableFiles.sync(Files.write(draft, bytes));
            DurableFiles.rename(draft, file);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static <T> T whileMounted(PoolVolume volume, FileAction<T> action) {
        var wasMounted = volume.isMounted();
        try {
            return action.apply(volume.mount().resolve(NAME));
        } catch (IOException e) {
            throw new ApiException(500, "Cannot access %s: %s".formatted(NAME, e));
        } finally {
            if (!wasMounted) {
                volume.unmount();
            }
        }
    }

    private interface FileAction<T> {
        T apply(Path file) throws IOException;
    }
}
