package dev.pileus.base;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Feeds a started program, captures its output, and waits for it. The process never outlives the
/// wait. Standard output that exceeds the limit is an error, since a part of a listing would pass
/// for the whole.
///
/// Does not use zt-exec: it takes no `ProcessBuilder`, reports success after a failed copy of the
/// output, and starts five threads for each call instead of two.
public final class Subprocess {
    /// The maximum number of waits for a stream that a daemon may hold. With a single long wait, a
    /// pause of the whole host could use up the time before the output is read.
    private static final int DRAIN_WAITS = 40;

    private static final Duration DRAIN_WAIT = Duration.ofMillis(50);

    private final Process process;
    private String input = "";
    private int limit = 1 << 28;
    private boolean leavesDaemons;
    private @Nullable Consumer<String> errorLines;

    private Subprocess(Process process) {
        this.process = process;
    }

    /// Starts a program. The caller must go on to one of the `await` methods.
    public static Subprocess start(ProcessBuilder builder) throws IOException {
        return new Subprocess(builder.start());
    }

    /// Looks up an executable file in the absolute directories of a POSIX search path.
    public static Optional<Path> find(String program, String searchPath) {
        return Stream.of(searchPath.split(":"))
                .filter(folder -> folder.startsWith("/"))
                .map(folder -> Path.of(folder).resolve(program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /// Sets the standard input, which is otherwise empty.
    public Subprocess input(String text) {
        input = text;
        return this;
    }

    /// Sets the limit of each output stream, which is otherwise 256 MiB.
    public Subprocess keeping(int bytes) {
        limit = bytes;
        return this;
    }

    /// Waits only two seconds for the end of the output once the program has exited, since a daemon
    /// that it started may keep the pipes open.
    public Subprocess leavingDaemons() {
        leavesDaemons = true;
        return this;
    }

    /// Passes each line of standard error to a listener on another thread, instead of keeping it.
    public Subprocess onErrorLine(Consumer<String> listener) {
        errorLines = listener;
        return this;
    }

    /// Waits without a time limit. After an interrupt, asks the program to end (SIGTERM), which
    /// `sudo` and scripts can pass on.
    ///
    /// @throws IOException if the output is too long or cannot be read
    public ProgramResult await() throws IOException, InterruptedException {
        try {
            return collect(Deadline.never());
        } catch (TimeoutException e) {
            throw new IllegalStateException(e);
        } finally {
            process.destroy();
        }
    }

    /// Waits for a limited time. After that, or after an interrupt, kills the program (SIGKILL).
    ///
    /// @throws IOException if the output is too long or cannot be read
    public ProgramResult await(Duration timeout)
            throws IOException, InterruptedException, TimeoutException {
        try {
            return collect(Deadline.in(timeout));
        } finally {
            process.destroyForcibly();
        }
    }

    private ProgramResult collect(Deadline end)
            throws IOException, InterruptedException, TimeoutException {
        if (input.isEmpty()) {
            feed();
        } else {
            background(this::feed);
        }
        var output = new Capture(process.getInputStream(), null);
        var errors = new Capture(process.getErrorStream(), errorLines);
        if (!process.waitFor(end.left())) {
            throw new TimeoutException();
        }
        var bytes = output.await(end);
        if (output.cut) {
            throw new IOException("the output is longer than " + limit + " bytes");
        }
        var messages = new String(errors.await(end), StandardCharsets.UTF_8);
        return new ProgramResult(
                process.exitValue(), bytes, errors.cut ? messages + "\n[...]" : messages);
    }

    private void feed() {
        try (var stream = process.getOutputStream()) {
            stream.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException closed) {
            // The program has ended without reading its input, and its exit code reports why.
        }
    }

    /// Uses a platform thread: a virtual one might not run while all carriers are busy.
    private static Thread background(Runnable task) {
        return Thread.ofPlatform().daemon().name("subprocess").start(task);
    }

    /// Drains one stream in the background, so that the program never blocks on a full pipe.
    private final class Capture {
        private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
        private final FutureTask<Void> reading;
        private final Thread thread;
        private volatile boolean cut;

        Capture(InputStream stream, @Nullable Consumer<String> lines) {
            reading = new FutureTask<>(() -> read(stream, lines), null);
            thread = background(reading);
        }

        private void read(InputStream stream, @Nullable Consumer<String> lines) {
            try (stream) {
                if (lines != null) {
                    new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8))
                            .lines()
                            .forEach(lines);
                    return;
                }
                var buffer = new byte[1 << 13];
                for (var count = stream.read(buffer); count >= 0; count = stream.read(buffer)) {
                    var room = limit - kept.size();
                    cut = count > room;
                    kept.write(buffer, 0, Math.min(count, room));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        byte[] await(Deadline end) throws IOException, InterruptedException, TimeoutException {
            if (leavesDaemons) {
                for (var i = 0; i < DRAIN_WAITS && thread.isAlive(); i++) {
                    thread.join(DRAIN_WAIT);
                }
            } else if (!thread.join(end.left())) {
                throw new TimeoutException();
            }
            if (reading.state() == Future.State.FAILED) {
                throw new IOException(reading.exceptionNow());
            }
            return kept.toByteArray();
        }
    }
}
