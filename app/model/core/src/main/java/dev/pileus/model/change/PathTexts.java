package dev.pileus.model.change;

import dev.pileus.model.text.Phrase;
import java.io.File;
import java.nio.file.InvalidPathException;

/// Explains why a text is not a path on this computer.
final class PathTexts {
    private PathTexts() {}

    /// Names the locale as the cause where it can be one. The Java launcher of Windows replaces the
    /// characters that the system's code page lacks with `?`.
    ///
    /// @param encoding that of file names and arguments, such as `ANSI_X3.4-1968`
    static Phrase of(String path, String reason, String encoding, boolean windows) {
        boolean lost = windows ? path.contains("?") : path.chars().anyMatch(c -> c > 127);
        return lost && !encoding.equals("UTF-8")
                ? Phrase.of(
                        windows ? "filename.path.codePage" : "filename.path.locale", path, encoding)
                : Phrase.of("filename.path.invalid", path, reason);
    }

    static Phrase of(InvalidPathException failure) {
        return of(
                failure.getInput(),
                failure.getReason(),
                System.getProperty("sun.jnu.encoding", "UTF-8"),
                File.separatorChar == '\\');
    }
}
