package dev.pileus.model.archives;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/// Reads the path of a local file as users type or paste it.
public final class TypedPath {
    private TypedPath() {}

    /// Drops surrounding quotes and expands `~`. Returns empty unless the result is an absolute
    /// path, since a window has no evident working directory.
    public static Optional<Path> parse(String typed) {
        return parseAllowingRelative(typed).filter(Path::isAbsolute);
    }

    /// Works as [#parse], but also accepts a relative path, for a file that is only read.
    public static Optional<Path> parseAllowingRelative(String typed) {
        // The file properties of Windows put an invisible direction mark before a copied path.
        var text =
                typed.replaceAll("[\\u202a\\u202c]", "")
                        .strip()
                        .replaceFirst("^([\"'])(.*)\\1$", "$2");
        try {
            var path =
                    text.matches("~[/\\\\].*")
                            ? Path.of(System.getProperty("user.home"), text.substring(2))
                            : Path.of(text);
            return Optional.of(path);
        } catch (InvalidPathException malformed) {
            return Optional.empty();
        }
    }
}
