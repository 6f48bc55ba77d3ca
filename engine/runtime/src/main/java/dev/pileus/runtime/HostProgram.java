package dev.pileus.runtime;

import dev.pileus.api.ApiException;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Runs a host program to completion and captures its output. The command is an argument list,
/// never a shell line. The process has no input and is never leaked. It inherits the daemon's
/// environment, which distinguishes its descendants from unrelated processes.
public final class HostProgram {
    private static final String SEARCHED =
            "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /// Default number of bytes kept from each output stream; the rest is read and dropped.
    private static final int KEPT = 1 << 22;

    private final List<String> command;
    private final boolean searching;
    private final int kept;

    private HostProgram(List<String> command, boolean searching, int kept) {
        this.command = List.copyOf(command);
        this.searching = searching;
        this.kept = kept;
    }

    public static HostProgram of(String... command) {
        return of(List.of(command));
    }

    public static HostProgram of(List<String> command) {
        return new HostProgram(command, true, KEPT);
    }

    /// Returns a copy that runs without `PATH`, so that it finds no optional host programs.
    public HostProgram withoutPath() {
        return new HostProgram(command, false, kept);
    }

    /// Returns a copy with another output limit, for output whose length untrusted users control.
    ///
    /// @param bytes the number of bytes kept from each output stream
    public HostProgram keeping(int bytes) {
        return new HostProgram(command, searching, bytes);
    }

    /// Looks up an executable in the standard system directories; empty if the host lacks it.
    public static Optional<Path> find(String name) {
        return Stream.of(SEARCHED.split(":", -1))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// Runs the program and waits for it to exit. A non-zero exit code is returned, not thrown.
    ///
    /// @throws ApiException 500 if it cannot be started or exceeds the timeout
    public Ended run(Duration timeout) throws InterruptedException {
        var process = start();
        try {
            var output = new Reading(process.getInputStream(), kept);
            var errors = new Reading(process.getErrorStream(), kept);
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new ApiException(
                        500,
                        "%s did not end within %d s"
                                .formatted(command.getFirst(), timeout.toSeconds()));
            }
            return new Ended(process.exitValue(), output.text(), errors.text());
        } finally {
            process.destroyForcibly();
        }
    }

    private Process start() {
        var builder = new ProcessBuilder(new ArrayList<>(command));
        // Resolves the program in the system directories, since the daemon's own PATH may lack
        // sbin.
        find(command.getFirst()).ifPresent(program -> builder.command().set(0, program.toString()));
        if (searching) {
            builder.environment().put("PATH", SEARCHED);
        } else {
            builder.environment().remove("PATH");
        }
        builder.environment().put("LANG", "C.UTF-8");
        builder.directory(new File("/"));
        builder.redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")));
        try {
            return builder.start();
        } catch (IOException e) {
            throw new ApiException(500, "Cannot run " + command.getFirst() + ": " + e.getMessage());
        }
    }

    /// The exit code and captured output of a finished program.
    ///
    /// @param output its standard output
    /// @param errors its standard error
    public record Ended(int code, String output, String errors) {
        /// Returns whether the exit code is 0.
        public boolean well() {
            return code == 0;
        }
    }

    /// Drains one output stream in the background, so that the program never blocks on a full pipe.
    private static final class Reading {
        /// The maximum number of 50 ms waits for the end of the program's output. With a single
        /// long wait, a pause of the whole host could use up the timeout before the output is read.
        private static final int DRAIN_WAITS = 40;

        private static final Duration DRAIN_WAIT = Duration.ofMillis(50);

        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        private final int most;
        private final Thread thread;

        Reading(InputStream stream, int most) {
            this.most = most;
            // Reads on a platform thread: a virtual one might not run while all carriers are busy,
            // and the output would seem empty.
            thread = Thread.ofPlatform().daemon().name("host-output").start(() -> read(stream));
        }

        private void read(InputStream stream) {
            var buffer = new byte[1 << 13];
            try (stream) {
                for (var count = stream.read(buffer); count >= 0; count = stream.read(buffer)) {
                    kept.write(buffer, 0, Math.min(count, most - kept.size()));
                }
            } catch (IOException closed) {
                // Stops reading: the process was destroyed, which closes its streams, and the
                // output is not needed.
            }
        }

        String text() throws InterruptedException {
            // Limits the wait for the end of the stream: the program's own output has arrived, but
            // a daemon that it started may keep the pipe open.
            for (var i = 0; i < DRAIN_WAITS && thread.isAlive(); i++) {
                thread.join(DRAIN_WAIT);
            }
            return kept.toString(StandardCharsets.UTF_8);
        }
    }
}
