package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// A child process started with `posix_spawn`. Close it after it has exited, to release its
/// streams. Thread-safe.
public final class HostProcess implements AutoCloseable {
    public static final int SIGKILL = 9;

    private static final int P_PID = 1;
    private static final int WEXITED = 4;
    private static final int WNOWAIT = 0x01000000;
    private static final int SIGHUP = 1;
    private static final int SIGINFO = 128;
    private static final int SIGNAL_BITS = 0x7f;
    private static final int SIGNALLED = 128;

    /// Poll timeout in milliseconds: the delay in noticing an exit while the process's children
    /// keep its streams open.
    private static final int GLANCE = 200;

    /// Maximum backoff in milliseconds while waiting for the process to read its input.
    private static final long LONGEST_REST = 20;

    private static final int CHUNK = 1 << 15;

    private final int pid;
    private final ProcessStreams streams;
    private final CompletableFuture<Integer> exit = new CompletableFuture<>();

    private HostProcess(int pid, ProcessStreams streams) {
        this.pid = pid;
        this.streams = streams;
    }

    /// Receives the output of a process.
    @FunctionalInterface
    public interface Sink {
        /// Receives the next chunk of the process's output. Must finish with the buffer before
        /// returning, since it is reused.
        void take(ByteBuffer bytes) throws InterruptedException;
    }

    /// Starts a program as the leader of a new session.
    ///
    /// @param command the program's path and its arguments
    /// @param environment the complete environment; nothing is inherited
    /// @throws IOException if the program cannot be started
    public static HostProcess start(
            List<String> command,
            Map<String, String> environment,
            Path directory,
            StandardStreams plumbing)
            throws IOException {
        var process =
                ProcessStreams.start(
                        (spawn, streams) ->
                                new HostProcess(
                                        spawn.start(command, environment, directory), streams),
                        plumbing);
        Thread.ofPlatform().daemon().name("process-" + process.pid).start(process::reap);
        return process;
    }

    /// Waits for the exit, then reaps the process under the lock, so that no signal hits a reused
    /// PID.
    private void reap() {
        try (var arena = Arena.ofConfined()) {
            var status = arena.allocate(ValueLayout.JAVA_INT);
            awaitEnd(arena);
            synchronized (this) {
                Libc.WAITPID.call(pid, status, 0);
                exit.complete(code(status.get(ValueLayout.JAVA_INT, 0)));
            }
        } catch (IOException e) {
            exit.completeExceptionally(e);
        }
    }

    private void awaitEnd(Arena arena) throws IOException {
        while (true) {
            try {
                Libc.WAITID.call(P_PID, pid, arena.allocate(SIGINFO), WEXITED | WNOWAIT);
                return;
            } catch (ErrnoException e) {
                if (e.errno() != ErrnoException.EINTR) {
                    throw e;
                }
            }
        }
    }

    private static int code(int status) {
        var signal = status & SIGNAL_BITS;
        return signal == 0 ? status >> 8 & 0xff : SIGNALLED + signal;
    }

    /// Waits for the process to exit.
    ///
    /// @return the exit code, or 128 plus the number of the terminating signal
    public int await() throws InterruptedException {
        try {
            return exit.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("Nobody knows how process " + pid + " ended", e);
        }
    }

    /// Waits for the process to exit and returns its exit code; empty if the timeout elapses first.
    public OptionalInt await(Duration timeout) throws InterruptedException {
        try {
            return OptionalInt.of(exit.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return OptionalInt.empty();
        } catch (ExecutionException e) {
            throw new IllegalStateException("Nobody knows how process " + pid + " ended", e);
        }
    }

    public boolean isAlive() {
        return !exit.isDone();
    }

    /// Sends a signal to the process; does nothing if it has exited.
    public synchronized void signal(int signal) throws IOException {
        if (isAlive()) {
            Libc.KILL.call(pid, signal);
        }
    }

    /// Sends `SIGHUP`, on which servers reload their configuration.
    public static void reload(ProcessHandle server) throws IOException {
        Libc.KILL.call(Math.toIntExact(server.pid()), SIGHUP);
    }

    /// Sends a signal to the direct children of the process.
    ///
    /// @return whether there was at least one child
    public synchronized boolean signalChildren(int signal) throws IOException {
        var children = isAlive() ? children() : List.<Long>of();
        for (var child : children) {
            Libc.KILL.call(Math.toIntExact(child), signal);
        }
        return !children.isEmpty();
    }

    private List<Long> children() {
        return ProcessHandle.of(pid)
                .map(ProcessHandle::children)
                .orElse(Stream.empty())
                .filter(ProcessHandle::isAlive)
                .map(ProcessHandle::pid)
                .toList();
    }

    /// Copies standard output to the sink until the process has exited or all writers have closed
    /// it. Blocks in system calls, so call it on a platform thread.
    public void carryOutput(Sink sink) throws IOException, InterruptedException {
        carry(streams.output(), sink);
    }

    /// Copies standard error to the sink until the process has exited or all writers have closed
    /// it. Blocks in system calls. Returns at once for a terminal, which merges it into standard
    /// output.
    public void carryErrors(Sink sink) throws IOException, InterruptedException {
        carry(streams.errors(), sink);
    }

    private void carry(Optional<Descriptor> stream, Sink sink)
            throws IOException, InterruptedException {
        if (stream.isEmpty()) {
            return;
        }
        // Avoids a confined arena: the sink may pass the buffer to other threads, and be
        // interrupted.
        var buffer = Arena.ofAuto().allocate(CHUNK);
        try {
            while (true) {
                var over = !isAlive();
                if (stream.get().isReadable(over ? 0 : GLANCE)) {
                    var count = stream.get().read(buffer);
                    if (count == 0) {
                        return;
                    }
                    sink.take(buffer.asSlice(0, count).asByteBuffer());
                } else if (over) {
                    return;
                }
            }
        } catch (ErrnoException e) {
            if (e.errno() != ErrnoException.EIO) {
                throw e;
            }
            // Treats EIO as end of file: a terminal reports it once no process has it open.
        }
    }

    /// Writes to standard input, backing off while it is full. Returns early if the process exits.
    ///
    /// @throws IOException if the process has no input stream, or the stream is closed
    public void write(ByteBuffer bytes) throws IOException, InterruptedException {
        var input = streams.input().orElseThrow(() -> new IOException("it reads nothing"));
        var rest = 1L;
        while (bytes.hasRemaining() && isAlive()) {
            if (input.isWritable()) {
                input.writeSome(bytes);
                rest = 1;
            } else {
                Thread.sleep(rest);
                rest = Math.min(rest * 2, LONGEST_REST);
            }
        }
    }

    /// Closes standard input, so that the process reads end of file. This hangs up a terminal.
    public void closeInput() {
        streams.input().ifPresent(Descriptor::close);
    }

    @Override
    public void close() {
        streams.close();
    }

    /// Selects what a process's standard streams are connected to.
    public sealed interface StandardStreams {
        /// A pseudoterminal, which becomes the controlling terminal of the process's session.
        record Terminal(Pty pty) implements StandardStreams {}

        /// Three pipes to the daemon.
        record Pipes() implements StandardStreams {}

        /// No input; standard output and standard error go to files.
        record Files(Path output, Path errors) implements StandardStreams {
            /// Returns streams that discard all output.
            public static Files none() {
                return new Files(Path.of("/dev/null"), Path.of("/dev/null"));
            }
        }
    }
}
