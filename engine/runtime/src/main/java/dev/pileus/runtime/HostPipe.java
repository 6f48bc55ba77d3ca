package dev.pileus.runtime;

import dev.pileus.api.ApiException;
import dev.pileus.domain.Interrupts;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Runs a host program whose input or output is streamed. The command is an argument list, never a
/// shell line, and the daemon's environment is not inherited. The process is never leaked: it ends
/// at the end of its input, on [#close], or after 12 hours.
public final class HostPipe implements AutoCloseable {
    /// The time after which the process is killed; long enough for any image or volume on a slow
    /// disk.
    private static final Duration TIMEOUT = Duration.ofHours(12);

    /// Maximum number of bytes kept from standard error.
    private static final int WORDS = 2000;

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    /// How long to wait for the end of standard error when its content decides whether a non-zero
    /// exit code is tolerated.
    private static final Duration VERDICT_TIMEOUT = Duration.ofMinutes(1);

    private static final Path NOTHING = Path.of("/dev/null");

    private final String name;
    private final Process process;
    private final Sandbox sandbox;
    private final Thread listener;
    private final Predicate<String> harmless;
    private volatile String words = "";
    private volatile boolean onlyHarmless;

    /// Confines one run of a program.
    public interface Sandbox {
        /// The sandbox that confines nothing.
        Sandbox NONE = command -> command;

        /// Sets the confinement up, and returns the command that runs the given one in it.
        List<String> enter(List<String> command);

        /// Takes the confinement down, once the program has exited.
        default void release() {}
    }

    private HostPipe(String name, Process process, Predicate<String> harmless, Sandbox sandbox) {
        this.sandbox = sandbox;
        this.harmless = harmless;
        this.name = name;
        this.process = process;
        this.listener = Thread.ofVirtual().start(this::listen);
        var _ =
                process.onExit()
                        .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionally(late -> process.destroyForcibly());
    }

    /// Starts a command with a file as standard input; read its standard output from [#output].
    ///
    /// @throws ApiException 500 if the command cannot be started
    public static HostPipe from(Path input, List<String> command, Sandbox sandbox) {
        return start(command, Redirect.from(input.toFile()), Redirect.PIPE, _ -> false, sandbox);
    }

    /// Starts a command without input; read its standard output from [#output].
    ///
    /// @throws ApiException 500 if the command cannot be started
    public static HostPipe from(List<String> command) {
        return from(NOTHING, command, Sandbox.NONE);
    }

    /// Starts a command without input, whose harmless warnings [#requireSuccess(int, int)] can
    /// tolerate.
    ///
    /// @param harmless tests a line of standard error
    public static HostPipe from(List<String> command, Predicate<String> harmless) {
        return start(
                command, Redirect.from(NOTHING.toFile()), Redirect.PIPE, harmless, Sandbox.NONE);
    }

    /// Starts a command and discards its standard output; write its standard input to [#input].
    ///
    /// @throws ApiException 500 if the command cannot be started
    public static HostPipe into(List<String> command, Sandbox sandbox) {
        return into(command, _ -> false, sandbox);
    }

    /// Starts a command that reads from [#input] and whose harmless warnings [#requireSuccess(int,
    /// int)] can tolerate. Discards its standard output.
    ///
    /// @param harmless tests a line of standard error
    public static HostPipe into(List<String> command, Predicate<String> harmless, Sandbox sandbox) {
        return start(command, Redirect.PIPE, Redirect.to(NOTHING.toFile()), harmless, sandbox);
    }

    /// Starts a filter; write to [#input] and read from [#output] on different threads.
    ///
    /// @throws ApiException 500 if the command cannot be started
    public static HostPipe through(List<String> command) {
        return start(command, Redirect.PIPE, Redirect.PIPE);
    }

    /// Runs a command to completion without input, and writes its standard output to a file.
    ///
    /// @throws ApiException 500 if it cannot be started, or with its standard error if it fails
    public static void run(List<String> command, Path output) {
        try (var pipe =
                start(command, Redirect.from(NOTHING.toFile()), Redirect.to(output.toFile()))) {
            pipe.requireSuccess(500);
        }
    }

    /// Runs a command to completion without input, and discards its standard output.
    ///
    /// @throws ApiException 500 if it cannot be started, or with its standard error if it fails
    public static void run(List<String> command) {
        run(command, NOTHING);
    }

    /// Runs a command to completion without input. Besides 0, accepts exit codes up to `code` if
    /// standard error has at least one line and all its lines are harmless.
    ///
    /// @param harmless tests a line of standard error; error messages begin at the first other line
    public static void runTolerating(
            List<String> command, int code, Predicate<String> harmless, Sandbox sandbox) {
        var nothing = NOTHING.toFile();
        try (var pipe =
                start(command, Redirect.from(nothing), Redirect.to(nothing), harmless, sandbox)) {
            pipe.requireSuccess(500, code);
        }
    }

    /// Adds the reason that tar omits when the room ends in the middle of a write.
    private static String explained(String errors) {
        return errors.replaceAll(
                "Wrote only \\d+ of \\d+ bytes", "$0: No space left, or disk quota exceeded");
    }

    private static HostPipe start(List<String> command, Redirect input, Redirect output) {
        return start(command, input, output, _ -> false, Sandbox.NONE);
    }

    private static HostPipe start(
            List<String> command,
            Redirect input,
            Redirect output,
            Predicate<String> harmless,
            Sandbox sandbox) {
        var builder = new ProcessBuilder(sandbox.enter(command));
        builder.environment().clear();
        builder.environment().put("PATH", HostProgram.SEARCHED);
        builder.environment().put("LANG", "C.UTF-8");
        builder.directory(new File("/"));
        builder.redirectInput(input);
        builder.redirectOutput(output);
        try {
            return new HostPipe(command.getFirst(), builder.start(), harmless, sandbox);
        } catch (IOException e) {
            sandbox.release();
            throw new ApiException(500, "Cannot run " + command.getFirst() + ": " + e.getMessage());
        }
    }

    public InputStream output() {
        return process.getInputStream();
    }

    public OutputStream input() {
        return process.getOutputStream();
    }

    /// Waits for the process to exit, and checks that its exit code is 0.
    ///
    /// @param status the HTTP status to report for any other exit code
    /// @throws ApiException with the start of standard error if the process failed; 500 if the wait
    ///   is interrupted
    public void requireSuccess(int status) {
        requireSuccess(status, 0);
    }

    /// Waits for the process to exit, and throws unless the exit code is 0, or at most `tolerated`
    /// while standard error has at least one line and all its lines are harmless.
    public void requireSuccess(int status, int tolerated) {
        try {
            var code = process.waitFor();
            // bounded wait: a child of the process may keep standard error open
            listener.join(code != 0 && code <= tolerated ? VERDICT_TIMEOUT : DRAIN_TIMEOUT);
            if (code != 0 && !(code <= tolerated && onlyHarmless)) {
                throw new ApiException(
                        status,
                        "%s failed: %s".formatted(name, words.isEmpty() ? code : explained(words)));
            }
        } catch (InterruptedException e) {
            throw Interrupts.failure(name + " was interrupted");
        }
    }

    private void listen() {
        try (var errors = process.getErrorStream()) {
            var line = line(errors);
            var skipped = false;
            while (line.endsWith("\n") && (line.isBlank() || harmless.test(line.strip()))) {
                skipped |= !line.isBlank();
                line = line(errors);
            }
            onlyHarmless = skipped && line.isEmpty();
            words = line.strip();
            var rest = errors.readNBytes(Math.max(0, WORDS - line.length()));
            words = (line + new String(rest, StandardCharsets.UTF_8)).strip();
            // drain the rest, or the process would block on a full pipe
            errors.transferTo(OutputStream.nullOutputStream());
        } catch (IOException ended) {
            // Stops reading standard error: the pipe was closed, so the rest is not needed.
        }
    }

    /// Reads a line with its terminator, but at most [#WORDS] bytes; empty at the end.
    private static String line(InputStream stream) throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = stream.read(); next >= 0; next = stream.read()) {
            line.write(next);
            if (next == '\n' || line.size() == WORDS) {
                break;
            }
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        process.destroyForcibly();
        if (!sandbox.equals(Sandbox.NONE)) {
            process.onExit().join();
            sandbox.release();
        }
    }
}
