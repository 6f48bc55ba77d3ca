package dev.pileus.model.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/// Moves an unreadable file of the console aside, so that the next save does not overwrite it.
public final class DamagedFiles {
    private DamagedFiles() {}

    /// Renames a file to the first free `NAME.damaged-N`, and returns that path.
    public static Path setAside(Path file) throws IOException {
        var free =
                IntStream.iterate(1, number -> number + 1)
                        .mapToObj(number -> Path.of(file + ".damaged-" + number))
                        .filter(Files::notExists)
                        .findFirst()
                        .orElseThrow();
        return Files.move(file, free);
    }
}
