package dev.pileus.testkit;

import dev.pileus.base.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/// A process that is run to its end, with its output captured. Killed when it exceeds its time.
///
/// @param environment the whole environment of the process, nothing is inherited
/// @param input what it reads from standard input
public record Command(
        List<String> words, Map<String, String> environment, String input, Duration timeout) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    public Command {
        words = List.copyOf(words);
        environment = Map.copyOf(environment);
    }

    public static Command of(String... words) {
        return of(List.of(words));
    }

    /// Creates a command with this process's environment, no input and a timeout of two minutes.
    public static Command of(List<String> words) {
        return new Command(words, System.getenv(), "", TIMEOUT);
    }

    /// Returns a copy that runs with exactly these environment variables.
    public Command in(Map<String, String> environment) {
        return new Command(words, environment, input, timeout);
    }

    /// Returns a copy that gets this text on standard input.
    public Command reading(String input) {
        return new Command(words, environment, input, timeout);
    }

    /// Returns a copy with this timeout.
    public Command within(Duration timeout) {
        return new Command(words, environment, input, timeout);
    }

    /// The exit code, standard output and standard error of a process, decoded as UTF-8.
    public record Result(int exitCode, String output, String errors) {}

    /// Runs the command and returns its standard output without trailing white space.
    ///
    /// @throws CommandFailedException on an exit code other than 0, on a timeout, on an interrupt
    public String output() {
        var result = run();
        if (result.exitCode() != 0) {
            throw new CommandFailedException(words, result);
        }
        return result.output().stripTrailing();
    }

    /// Runs the command and returns its result, whatever the exit code.
    ///
    /// @throws CommandFailedException on a timeout, on an interrupt
    public Result run() {
        try {
            var ended = Subprocess.start(builder()).input(input).await(timeout);
            return new Result(ended.code(), ended.output(), ended.errors());
        } catch (TimeoutException e) {
            throw new CommandFailedException(words, "did not end within " + timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException(words, "was interrupted");
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot run " + words.getFirst(), e);
        }
    }

    ProcessBuilder builder() {
        var program =
                ProgramPaths.find(words.getFirst()).map(Path::toString).orElse(words.getFirst());
        var builder = new ProcessBuilder(new ArrayList<>(words));
        builder.command().set(0, program);
        builder.environment().clear();
        builder.environment().putAll(environment);
        return builder;
    }

    /// Signals that a command failed or timed out; the message includes its standard error, if
    /// captured.
    public static final class CommandFailedException extends RuntimeException {
        private final String errors;

        CommandFailedException(List<String> words, Command.Result result) {
            this(words, "ended with " + result.exitCode() + ": " + result.errors().strip(), result);
        }

        CommandFailedException(List<String> words, String reason) {
            this(words, reason, new Command.Result(-1, "", ""));
        }

        private CommandFailedException(List<String> words, String reason, Command.Result result) {
            super(String.join(" ", words) + " " + reason);
            this.errors = result.errors().strip();
        }

        /// Returns the command's standard error, for assertions on the server's error message.
        public String errors() {
            return errors;
        }
    }
}
