package dev.pileus.command;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.text.Language;
import java.io.BufferedReader;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Runs `pileus ARGUMENT...` in the test's JVM: in English, without stock remotes, and without a
/// terminal unless it is given answers. Immutable.
public record InProcessCommand(
        Path directory, Clock clock, FoundRemotes remotes, Optional<String> typed) {

    /// How a command ended, and what it printed on standard output and standard error.
    public record Result(int status, String out, String err) {}

    /// Returns a runner with this configuration directory.
    public static InProcessCommand in(Path directory) {
        return new InProcessCommand(
                directory,
                Clock.systemUTC(),
                new FoundRemotes(List.of(), List.of()),
                Optional.empty());
    }

    /// Returns a copy with a terminal on which these lines are typed.
    public InProcessCommand answering(String... lines) {
        return new InProcessCommand(
                directory, clock, remotes, Optional.of(String.join("\n", lines)));
    }

    public InProcessCommand with(Clock other) {
        return new InProcessCommand(directory, other, remotes, typed);
    }

    public InProcessCommand with(FoundRemotes others) {
        return new InProcessCommand(directory, clock, others, typed);
    }

    public Result run(String... arguments) {
        return run(_ -> {}, arguments);
    }

    /// Runs a command that may open a page in this browser.
    public Result run(Consumer<URI> browser, String... arguments) {
        return run(new StringWriter(), browser, arguments);
    }

    /// Runs a command, and holds it for an action once it has printed `text`.
    public Result runPausingAt(String text, Runnable action, String... arguments) {
        var out =
                new StringWriter() {
                    private boolean acted;

                    @Override
                    public void flush() {
                        if (!acted && toString().contains(text)) {
                            acted = true;
                            action.run();
                        }
                    }
                };
        return run(out, _ -> {}, arguments);
    }

    private Result run(StringWriter out, Consumer<URI> browser, String... arguments) {
        var err = new StringWriter();
        int status =
                CommandMain.run(
                        new CommandEnvironment(
                                directory,
                                () -> remotes,
                                Optional::empty,
                                clock,
                                Language.ENGLISH,
                                new PrintWriter(out),
                                new PrintWriter(err),
                                typed.isPresent(),
                                typed.map(lines -> new BufferedReader(new StringReader(lines))),
                                browser),
                        arguments);
        return new Result(status, out.toString(), err.toString());
    }
}
