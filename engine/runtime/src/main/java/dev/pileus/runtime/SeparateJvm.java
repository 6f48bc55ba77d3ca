package dev.pileus.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Processes untrusted input in a child JVM, so that memory exhaustion or an endless loop kills
/// only that JVM and not the daemon.
public final class SeparateJvm {
    private static final List<String> OPTIONS =
            List.of(
                    "-Xmx128m",
                    "-Xss1m",
                    "-XX:+UseSerialGC",
                    "-XX:TieredStopAtLevel=1",
                    "-XX:+ExitOnOutOfMemoryError");

    /// Maximum number of bytes read from each output stream of the child.
    private static final int LONGEST = 1 << 23;

    /// Exit code of a JVM that runs out of memory under [#OPTIONS].
    private static final int OUT_OF_MEMORY = 3;

    /// Maximum number of concurrent JVMs per main class; further calls wait.
    private static final int MOST = 4;

    private static final Map<Class<?>, Semaphore> FREE = new ConcurrentHashMap<>();

    private SeparateJvm() {}

    /// Runs a main class in a child JVM and returns its standard output.
    ///
    /// @param program reads standard input, writes standard output, and reports failures on
    ///   standard error
    /// @param timeout applies separately to the wait for a free slot and to the run
    /// @throws IOException if the program fails, times out or runs out of memory
    public static byte[] run(Class<?> program, byte[] input, Duration timeout, String... arguments)
            throws IOException {
        var free = FREE.computeIfAbsent(program, _ -> new Semaphore(MOST));
        try {
            if (!free.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("too many others have to be looked at first");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("it was interrupted", e);
        }
        try {
            return runNow(program, input, timeout, arguments);
        } finally {
            free.release();
        }
    }

    private static byte[] runNow(
            Class<?> program, byte[] input, Duration timeout, String... arguments)
            throws IOException {
        var process = start(program, arguments);
        try {
            var output =
                    CompletableFuture.supplyAsync(
                            () -> read(process.getInputStream()), Thread::startVirtualThread);
            var errors =
                    CompletableFuture.supplyAsync(
                            () -> read(process.getErrorStream()), Thread::startVirtualThread);
            write(process.getOutputStream(), input);
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("it takes longer than %d s".formatted(timeout.toSeconds()));
            }
            if (process.exitValue() == OUT_OF_MEMORY) {
                throw new IOException("it needs too much memory");
            }
            if (process.exitValue() != 0) {
                throw new IOException(new String(errors.join(), StandardCharsets.UTF_8).strip());
            }
            return output.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("it was interrupted", e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static Process start(Class<?> program, String... arguments) throws IOException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command);
        // Removes the JVM option variables, which are meant for the daemon's JVM only.
        builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
        return builder.start();
    }

    /// Writes the child's input, ignoring errors: the child need not read it.
    private static void write(OutputStream stream, byte[] input) {
        try (stream) {
            stream.write(input);
        } catch (IOException e) {
            // Ignores the write error: the child's exit code shows whether the unread input
            // mattered.
        }
    }

    private static byte[] read(InputStream stream) {
        try (stream) {
            return stream.readNBytes(LONGEST);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
