package dev.pileus.command;

import dev.pileus.base.TerminalText;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Clock;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// One run of a command: its language, its output, and its questions to the user. Texts are printed
/// without control characters, since they hold names from the cluster. Thread-safe for printing.
public final class Invocation {
    private static final Set<String> YES = Set.of("y", "yes", "はい");

    private final CommandEnvironment environment;
    private final Messages messages;
    private final boolean details;

    Invocation(CommandEnvironment environment, Language language, boolean details) {
        this.details = details;
        this.environment = environment;
        this.messages = new Messages(language, environment.clock());
    }

    public Messages messages() {
        return messages;
    }

    public Clock clock() {
        return environment.clock();
    }

    /// Returns the console's configuration directory, which need not exist.
    public Path directory() {
        return environment.directory();
    }

    CommandEnvironment environment() {
        return environment;
    }

    /// Returns standard output, for formats that do their own escaping, such as JSON.
    public PrintWriter out() {
        return environment.out();
    }

    /// Returns standard output for data, which is exact unless it goes to a terminal.
    PrintWriter data() {
        return environment.outIsTerminal() ? TerminalText.escaping(out()) : out();
    }

    public void println(Phrase text) {
        println(messages.text(text));
    }

    /// Prints a line on standard output.
    public void println(String text) {
        out().println(Printable.lines(text));
        out().flush();
    }

    /// Prints a line on standard error, after the program's name.
    public void warn(Phrase text) {
        environment.err().println("pileus: " + Printable.lines(messages.text(text)));
        environment.err().flush();
    }

    /// Returns whether reasons, steps and commands are printed. A pipe or a log always gets them.
    boolean showsDetails() {
        return details || !environment.outIsTerminal();
    }

    /// Returns whether a user at a terminal can answer questions.
    public boolean isInteractive() {
        return environment.keyboard().isPresent();
    }

    /// Prompts for a line of input and blocks. Returns empty without a terminal, and at the end of
    /// the input.
    public Optional<String> ask(Phrase question) {
        return environment
                .keyboard()
                .flatMap(keyboard -> {
                    out().print(Printable.lines(messages.text(question)) + " ");
                    out().flush();
                    try {
                        return Optional.ofNullable(keyboard.readLine()).map(String::strip);
                    } catch (IOException unreadable) {
                        throw new UncheckedIOException(unreadable);
                    }
                });
    }

    /// Asks a yes-or-no question. Anything but yes, and the lack of a terminal, means no.
    public boolean confirm(Phrase question) {
        return ask(Phrase.of("command.yesOrNo", question))
                // Normalizes the full-width letters that a Japanese input method types.
                .map(answer -> Normalizer.normalize(answer, Normalizer.Form.NFKC))
                .filter(answer -> YES.contains(answer.toLowerCase(Locale.ROOT)))
                .isPresent();
    }
}
