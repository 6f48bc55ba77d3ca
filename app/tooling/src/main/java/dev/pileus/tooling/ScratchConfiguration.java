package dev.pileus.tooling;

import dev.pileus.base.DirectoryTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A temporary copy of the console's connections, key and settings, without history or saved runs.
/// A tour changes the production mark, the language and the theme, which must not reach the user's.
record ScratchConfiguration(Path directory) implements AutoCloseable {
    /// Copies the files of a configuration directory, which need not exist.
    static ScratchConfiguration copyOf(Path original) throws IOException {
        var copy = Files.createTempDirectory("pileus-configuration");
        if (Files.isDirectory(original)) {
            try (var files = Files.list(original)) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    Files.copy(file, copy.resolve(file.getFileName()));
                }
            }
        }
        return new ScratchConfiguration(copy);
    }

    /// Deletes the copy.
    @Override
    public void close() {
        DirectoryTree.deleteUnchecked(directory);
    }
}
