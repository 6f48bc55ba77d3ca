package dev.pileus.cli.base;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/// Prompts the user in the format of the stock clients, and repeats a prompt until the answer is
/// valid. A prompt throws [CommandException] at the end of the input.
public final class Dialogue {
    private final BufferedReader in;
    private final PrintWriter out;

    public Dialogue(BufferedReader in, PrintWriter out) {
        this.in = in;
        this.out = out;
    }

    /// Asks a yes/no question; an empty answer selects the given default.
    public boolean confirm(String question, boolean usual) {
        return confirm(question, usual, ": ");
    }

    /// Asks a question without a default; only a full "yes" or "no" is accepted.
    public boolean confirm(String question) {
        while (true) {
            say(question + " (yes/no): ");
            var answer = line().toLowerCase(Locale.ROOT);
            if (answer.equals("yes") || answer.equals("no")) {
                return answer.equals("yes");
            }
            complain("Please answer yes or no");
        }
    }

    /// Asks a yes/no question; an empty answer selects the given default.
    ///
    /// @param end the text printed after the prompt
    public boolean confirm(String question, boolean usual, String end) {
        while (true) {
            say("%s (yes/no) [default=%s]%s".formatted(question, usual ? "yes" : "no", end));
            switch (line().toLowerCase(Locale.ROOT)) {
                case "" -> {
                    return usual;
                }
                case "yes", "y" -> {
                    return true;
                }
                case "no", "n" -> {
                    return false;
                }
                default -> complain("Please answer yes or no");
            }
        }
    }

    /// Asks for a string; an empty answer selects the given default.
    ///
    /// @param complaint returns the error message for an invalid answer, or empty for a valid one
    public String ask(String question, String usual, Function<String, Optional<String>> complaint) {
        while (true) {
            say("%s [default=%s]: ".formatted(question, usual));
            var answer = line();
            var text = answer.isEmpty() ? usual : answer;
            var wrong = complaint.apply(text);
            if (wrong.isEmpty()) {
                return text;
            }
            complain(wrong.get());
        }
    }

    /// Asks for a string, which may be empty.
    public String ask(String question) {
        say(question + ": ");
        return line();
    }

    /// Prints the error message for an invalid answer.
    public void complain(String text) {
        out.println(text);
        out.flush();
    }

    private void say(String text) {
        out.print(text);
        out.flush();
    }

    private String line() {
        try {
            var line = in.readLine();
            if (line == null) {
                throw new CommandException("the answers have ended before the questions");
            }
            return line.strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
