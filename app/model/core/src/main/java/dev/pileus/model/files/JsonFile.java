package dev.pileus.model.files;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.base.Retry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads, locks and replaces one of the console's JSON files. The caller decides what a missing,
/// damaged or newer file means. Methods block.
///
/// @param lockFile must keep its name, since an older console may run beside this one
public record JsonFile<T>(Path path, JsonFormat<T> format, Path lockFile) {
    private static final Logger LOG = LoggerFactory.getLogger(JsonFile.class);

    /// Describes a file whose lock file has the same name with `.lock` appended.
    public JsonFile(Path path, JsonFormat<T> format) {
        this(path, format, path.resolveSibling(path.getFileName() + ".lock"));
    }

    /// Returns the content; empty if the file is missing.
    ///
    /// @throws JsonFormat.DamagedException if it is no document of the format
    /// @throws JsonFormat.NewerException if a later release has written it
    public Optional<T> read() throws IOException {
        try {
            return Optional.of(format.parse(path.toString(), LimitedInput.document(path)));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    /// Returns the content; empty also if the file is unreadable, damaged or newer.
    public Optional<T> readIfUsable() {
        try {
            return read();
        } catch (IOException unusable) {
            LOG.debug("Ignoring {}: {}", path, unusable.toString());
            return Optional.empty();
        }
    }

    /// Replaces the file atomically and durably, for its owner alone. Creates its directory.
    public void write(T value) throws IOException {
        DurableFiles.writePrivate(path, format.text(value));
    }

    /// Takes the lock that excludes other consoles and threads; empty if it is still held after the
    /// last attempt. The caller releases it.
    public Optional<WriterLock> lock(Retry attempts) throws IOException {
        var lock = new WriterLock(lockFile.toAbsolutePath().normalize());
        try {
            return attempts.until(() -> acquire(lock)) ? Optional.of(lock) : Optional.empty();
        } catch (UncheckedIOException failure) {
            throw Objects.requireNonNull(failure.getCause());
        }
    }

    private static boolean acquire(WriterLock lock) {
        try {
            return lock.acquire();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
