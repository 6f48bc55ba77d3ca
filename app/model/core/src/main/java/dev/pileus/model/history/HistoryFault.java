package dev.pileus.model.history;

import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Thrown when a history file cannot be read or written.
public final class HistoryFault extends Exception {
    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final String file;
    private final String words;

    /// Why the history file cannot be used, in the categories that need different handling.
    public enum Kind {
        DAMAGED,
        /// A later version of the console wrote the file.
        NEWER,
        /// The native library of SQLite cannot be loaded.
        NO_LIBRARY,
        FULL,
        UNWRITABLE,
        UNREADABLE
    }

    HistoryFault(Kind kind, Path file, String words, @Nullable Throwable cause) {
        super(kind + " " + file + ": " + words, cause);
        this.kind = kind;
        this.file = file.toString();
        this.words = words;
    }

    public Kind kind() {
        return kind;
    }

    /// Returns the user's message about the history file: what went wrong and what to do.
    public Phrase text() {
        return switch (kind) {
            case DAMAGED -> Phrase.of("history.fault.damaged", file);
            case NEWER -> Phrase.of("history.fault.newer", file);
            case NO_LIBRARY -> Phrase.of("history.fault.library", words);
            case FULL -> Phrase.of("history.fault.full", file);
            case UNWRITABLE -> Phrase.of("history.fault.unwritable", file, words);
            case UNREADABLE -> Phrase.of("history.fault.unreadable", file, words);
        };
    }
}
