package dev.pileus.runtime;

import dev.pileus.api.ApiException;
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

/// Runs a host program whose input or output is streamed. The command is an argument list, never a
/// shell line, and the daemon's environment is not inherited. The process is never leaked: it ends
/// at the end of its input, on [#close], or after 12 hours.
public final class HostPipe implements AutoCloseable {
    /// Long enough for any image or volume on a slow disk.
    private static final Duration TIMEOUT = Duration.ofHours(12);

    private static final String SEARCHED =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// Maximum number of bytes kept from standard error.
    private static final int WORDS = 2000;

    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);
    private static final Path NOTHING = Path.of("/dev/null");

    private final String name;
    private final Process process;
    private final Thread listener;
    private volatile String words = "";

    private HostPipe(String name, Process process) {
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
    public static HostPipe from(Path input, List<String> command) {
        return start(command, Redirect.from(input.toFile()), Redirect.PIPE);
    }

    /// Starts a command without input; read its standard output from [#output].
    ///
    /// @throws ApiException 500 if the command cannot be started
    public static HostPipe from(List<String> command) {
        return from(NOTHING, command);
    }

    /// Starts a command and discards its standard output; write its standard input to [#input].
    ///
    /// @throws ApiException 500 if the command cannot be started
    public static HostPipe into(List<String> command) {
        return start(command, Redirect.PIPE, Redirect.to(NOTHING.toFile()));
    }

    /// Runs a command to completion without input, and writes its standard output to a file.
    ///
    /// @throws ApiException 500 if it cannot be started, or with its standard error if it fails
    public static void run(List<String> command, Path output) {
        try (var pipe =
                start(command, Redirect.from(NOTHING.toFile()), Redirect.to(output.toFile()))) {
            pipe.demandSuccess(500);
        }
    }

    /// Runs a command to completion without input, and discards its standard output.
    ///
    /// @throws ApiException 500 if it cannot be started, or with its standard error if it fails
    public static void run(List<String> command) {
        run(command, NOTHING);
    }

    private static HostPipe start(List<String> command, Redirect input, Redirect output) {
        var builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment().put("PATH", SEARCHED);
        builder.environment().put("LANG", "C.UTF-8");
        builder.directory(new File("/"));
        builder.redirectInput(input);
        builder.redirectOutput(output);
        try {
            return new HostPipe(command.getFirst(), builder.start());
        } catch (IOException e) {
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
    public void demandSuccess(int status) {
        try {
            var code = process.waitFor();
            // bounded wait: a child of the process may keep standard error open
            listener.join(DRAIN_TIMEOUT);
            if (code != 0) {
                throw new ApiException(
                        status, "%s failed: %s".formatted(name, words.isEmpty() ? code : words));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ApiException(500, name + " was interrupted");
        }
    }

    private void listen() {
        try (var errors = process.getErrorStream()) {
            var begin = errors.readNBytes(WORDS);
            words = new String(begin, StandardCharsets.UTF_8).strip();
            // drain the rest, or the process would block on a full pipe
            errors.transferTo(OutputStream.nullOutputStream());
        } catch (IOException ended) {
            // the pipe was closed, so the output is no longer needed
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
