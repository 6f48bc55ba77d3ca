package dev.pileus.runtime;

import dev.pileus.base.ProgramResult;
import dev.pileus.base.Subprocess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    public static byte[] run(Class<?> program, String input, Duration timeout, String... arguments)
            throws IOException {
        var free = FREE.computeIfAbsent(program, _ -> new Semaphore(MOST));
        try {
            if (!free.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IOException("too many others have to be looked at first");
            }
            try {
                return output(start(program, arguments).input(input).await(timeout));
            } finally {
                free.release();
            }
        } catch (TimeoutException e) {
            throw new IOException("it takes longer than %d s".formatted(timeout.toSeconds()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("it was interrupted", e);
        }
    }

    private static byte[] output(ProgramResult ended) throws IOException {
        return switch (ended.code()) {
            case 0 -> ended.outputBytes();
            case OUT_OF_MEMORY -> throw new IOException("it needs too much memory");
            default -> throw new IOException(ended.errors().strip());
        };
    }

    private static Subprocess start(Class<?> program, String... arguments) throws IOException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(OPTIONS);
        command.addAll(List.of("-cp", classPath(), program.getName()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command);
        // Removes the JVM option variables, which are meant for the daemon's JVM only.
        builder.environment()
                .keySet()
                .removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return Subprocess.start(builder).keeping(LONGEST);
    }

    /// Returns the daemon's class path with its own jars first. The JVM opens every jar before the
    /// one that has a class, which would take a third of the time to check a small image.
    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .sorted(
                        Comparator.comparing(
                                entry -> !new File(entry).getName().startsWith("pileus-")))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
