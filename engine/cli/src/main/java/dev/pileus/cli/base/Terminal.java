package dev.pileus.cli.base;

import dev.pileus.base.LimitedInput;
import dev.pileus.base.TerminalText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// The standard input and output of a command, as a picocli mixin.
@Command
public final class Terminal {
    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /// Writes text, which is exact unless it goes to a terminal.
    public void print(String text) {
        var out = out();
        out.print(text);
        out.flush();
    }

    /// Reads standard input to its end, as UTF-8.
    public String input() {
        try {
            return new String(
                    new LimitedInput(System.in, LimitedInput.DOCUMENT).readAllBytes(),
                    StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new CommandException("the input cannot be read: " + e.getMessage(), e);
        }
    }

    /// Returns whether both standard input and standard output are attached to a terminal.
    public boolean isTerminal() {
        return Optional.ofNullable(System.console())
                .filter(java.io.Console::isTerminal)
                .isPresent();
    }

    public Dialogue dialogue() {
        return new Dialogue(
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)),
                out());
    }

    public PrintWriter out() {
        if (command == null) {
            throw new IllegalStateException("picocli has not filled in the command");
        }
        var out = command.commandLine().getOut();
        return TerminalText.isOutputTerminal() ? TerminalText.escaping(out) : out;
    }
}
