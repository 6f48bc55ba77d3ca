package dev.pileus.desktop.base;

import dev.pileus.base.TerminalText;
import dev.pileus.model.text.SubstitutingWriter;

/// Prints the window's messages for the terminal that has started it.
public final class StandardError {
    private StandardError() {}

    /// Prints one line, with substitutes for the symbols that the terminal's code page lacks.
    public static void print(String message) {
        SubstitutingWriter.text(System.err, System.err.charset())
                .println("pileus: " + TerminalText.block(message));
    }
}
