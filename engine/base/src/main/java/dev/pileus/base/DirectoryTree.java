package dev.pileus.base;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.apache.commons.io.file.PathUtils;

/// Deletes files and directories recursively.
public final class DirectoryTree {
    private DirectoryTree() {}

    /// Deletes a file or directory tree if it exists. Symbolic links are deleted, never followed.
    ///
    /// @throws IOException if anything remains, including files created concurrently
    public static void delete(Path root) throws IOException {
        if (Files.exists(root, LinkOption.NOFOLLOW_LINKS)) {
            PathUtils.delete(root);
            // Fails for a directory that has gained a file, which Commons IO leaves without an
            // error.
            Files.deleteIfExists(root);
        }
    }

    /// Works as [#delete], but throws an `UncheckedIOException`.
    public static void deleteUnchecked(Path root) {
        try {
            delete(root);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete " + root, e);
        }
    }
}
