package dev.pileus.runtime.transfer;

import dev.pileus.runtime.posix.ErrnoException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// Signals that one entry of a tree cannot be read or written, and names it.
final class TreeFailure extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int LONGEST_PATH = 200;

    private TreeFailure(String message, IOException cause) {
        super(message, cause);
    }

    /// Returns a failure whose message gives the end of the file's path and the reason.
    ///
    /// @param path from the tree's root, with one byte per character
    static TreeFailure at(String path, IOException cause) {
        var end = path.substring(Math.max(0, path.length() - LONGEST_PATH));
        var shown = new String(end.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        var reason = cause instanceof ErrnoException refused ? refused.words() : cause.getMessage();
        return new TreeFailure(shown.replaceAll("\\p{Cntrl}", "?") + ": " + reason, cause);
    }
}
