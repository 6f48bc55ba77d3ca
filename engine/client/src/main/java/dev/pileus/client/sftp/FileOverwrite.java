package dev.pileus.client.sftp;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Gives a regular file new content in place, which keeps its owner, mode, ACL, other extended
/// attributes and hard links. The caller first uploads the content to [#safetyCopy], and deletes
/// that afterwards unless [#isIncomplete]. Used once.
public final class FileOverwrite {
    private final String path;
    private final String safetyCopy;
    private final long size;
    private final Content content;
    private volatile boolean incomplete;

    /// Opens the new content at its start.
    @FunctionalInterface
    public interface Content {
        InputStream open() throws IOException;
    }

    /// Thrown if the file holds a mixture of its old and its new content.
    public static final class IncompleteException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final String path;
        private final String safetyCopy;

        IncompleteException(String path, String safetyCopy, @Nullable Throwable cause) {
            super(path + " is written only in part; its new content is in " + safetyCopy, cause);
            this.path = path;
            this.safetyCopy = safetyCopy;
        }

        public String path() {
            return path;
        }

        public String safetyCopy() {
            return safetyCopy;
        }
    }

    /// Prepares the overwriting.
    ///
    /// @param size of the new content, in bytes
    public FileOverwrite(String path, long size, Content content) {
        this.size = size;
        this.path = path;
        this.content = content;
        safetyCopy = path.substring(0, path.lastIndexOf('/') + 1) + ".pileus-" + UUID.randomUUID();
    }

    /// Returns an unused name beside the file.
    public String safetyCopy() {
        return safetyCopy;
    }

    public boolean isIncomplete() {
        return incomplete;
    }

    /// Overwrites the file; blocks. Writes on another thread, so that cancelling cannot leave half
    /// of a file.
    ///
    /// @throws IOException with the file unchanged
    /// @throws IncompleteException if the writing has broken off
    public void run(SftpClient sftp) throws IOException {
        try {
            CompletableFuture.runAsync(() -> write(sftp), Thread::startVirtualThread).join();
        } catch (CompletionException failure) {
            if (incomplete) {
                throw new IncompleteException(path, safetyCopy, failure.getCause());
            }
            switch (failure.getCause()) {
                case UncheckedIOException failed when failed.getCause() != null ->
                        throw failed.getCause();
                case RuntimeException failed -> throw failed;
                case null, default -> throw failure;
            }
        }
    }

    private void write(SftpClient sftp) {
        try {
            var old = sftp.lstat(path).filter(file -> file.type() == FileAttributes.FILE);
            if (old.isEmpty()) {
                throw new SftpClient.RefusedException(path + " is not a regular file");
            }
            try (var file = sftp.openToWrite(path);
                    var growth = content.open();
                    var start = content.open()) {
                long common = Math.min(size, old.get().size());
                growth.skipNBytes(common);
                incomplete = true;
                append(file, growth, old.get().size());
                file.write(start, 0, common);
                file.truncate(size);
            }
            incomplete = false;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Writes what lies beyond the old end. This comes first, so that a full disk shows while the
    /// old content can still be kept.
    private void append(SftpClient.OpenFile file, InputStream growth, long oldSize)
            throws IOException {
        try {
            file.write(growth, oldSize, size);
        } catch (SftpClient.RefusedException full) {
            file.truncate(oldSize);
            incomplete = false;
            throw full;
        }
    }
}
