package dev.pileus.cloud.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Reads the system's files by their absolute paths. A file that cannot be read counts as empty.
///
/// @param root `/`, or a folder of a test
record SystemFiles(Path root) {
    Path path(String absolute) {
        return root.resolve(absolute.replaceFirst("^/+", ""));
    }

    boolean exists(String absolute) {
        return Files.exists(path(absolute));
    }

    /// Returns a file's text without surrounding white space.
    String text(String absolute) {
        try (var stream = Files.newInputStream(path(absolute))) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException unreadable) {
            return "";
        }
    }

    /// Returns the sorted names in a folder.
    List<String> names(String absolute) {
        try (var entries = Files.list(path(absolute))) {
            return entries.map(entry -> String.valueOf(entry.getFileName())).sorted().toList();
        } catch (IOException | UncheckedIOException unreadable) {
            return List.of();
        }
    }

    /// Resolves all symbolic links in a path and returns the absolute result; empty if there is no
    /// such file.
    String target(String absolute) {
        try {
            return "/" + root.toRealPath().relativize(path(absolute).toRealPath());
        } catch (IOException missing) {
            return "";
        }
    }
}
