package dev.pileus.model.exports;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/// Reads the path of a local file as users type or paste it.
public final class TypedPath {
    private TypedPath() {}

    /// Drops surrounding quotes and expands `~`. Returns empty unless the result is an absolute
    /// path, since a window has no evident working directory.
    public static Optional<Path> parse(String typed) {
        var text = typed.strip().replaceFirst("^([\"'])(.*)\\1$", "$2");
        try {
            var path =
                    text.matches("~[/\\\\].*")
                            ? Path.of(System.getProperty("user.home"), text.substring(2))
                            : Path.of(text);
            return Optional.of(path).filter(Path::isAbsolute);
        } catch (InvalidPathException malformed) {
            return Optional.empty();
        }
    }
}
