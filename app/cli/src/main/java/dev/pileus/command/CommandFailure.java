package dev.pileus.command;

import dev.pileus.model.text.Phrase;

/// Ends a command with a message for the user and an exit status.
public final class CommandFailure extends RuntimeException {
    /// The exit status of a command that could not do its work.
    public static final int FAILED = 1;

    /// The exit status for wrong arguments.
    public static final int USAGE = 2;

    private static final long serialVersionUID = 1L;

    private final transient Phrase words;
    private final int status;

    public CommandFailure(Phrase words) {
        this(words, FAILED);
    }

    public CommandFailure(Phrase words, int status) {
        super(words.toString());
        this.words = words;
        this.status = status;
    }

    public Phrase words() {
        return words;
    }

    public int status() {
        return status;
    }
}
