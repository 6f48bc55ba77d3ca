package dev.pileus.cloud.os;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// Starts real processes, in the C locale so that their output can be parsed.
public final class InstalledPrograms implements Programs {
    /// The system folders searched for programs after `PATH`, which lacks them after a plain `su`.
    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/sbin:/sbin:/usr/bin:/bin";

    private static final Executor THREADS = task -> Thread.ofPlatform().daemon().start(task);

    @Override
    public boolean has(String program) {
        return find(program).isPresent();
    }

    @Override
    public Result run(List<String> command, String input, Duration limit) {
        var words = String.join(" ", command);
        var process = start(command);
        try {
            THREADS.execute(() -> feed(process, input));
            var output = read(process.getInputStream());
            var errors = read(process.getErrorStream());
            CompletableFuture.allOf(process.onExit(), output, errors)
                    .get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return new Result(words, process.exitValue(), output.join(), errors.join());
        } catch (TimeoutException e) {
            throw new CloudException(
                    Notice.error("os.late", words, limit.toSeconds()),
                    CloudException.Kind.TIMED_OUT,
                    e);
        } catch (ExecutionException e) {
            throw new CloudException(
                    Notice.error("os.broken", words, String.valueOf(e.getCause())), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CloudException(Notice.error("os.interrupted"), e);
        } finally {
            process.destroyForcibly();
        }
    }

    private static Process start(List<String> command) {
        var program = command.getFirst();
        var words = new ArrayList<>(command);
        words.set(
                0,
                find(program)
                        .orElseThrow(() -> CloudException.of("os.missing", program))
                        .toString());
        var builder = new ProcessBuilder(words);
        builder.environment().put("LC_ALL", "C.UTF-8");
        try {
            return builder.start();
        } catch (IOException e) {
            throw new CloudException(
                    Notice.error("os.broken", program, String.valueOf(e.getMessage())), e);
        }
    }

    private static Optional<Path> find(String program) {
        var path = System.getenv().getOrDefault("PATH", "") + ":" + SYSTEM_PATH;
        return Stream.of(path.split(":"))
                .filter(folder -> folder.startsWith("/"))
                .map(folder -> Path.of(folder).resolve(program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    private static void feed(Process process, String input) {
        try (var stream = process.getOutputStream()) {
            stream.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException closed) {
            // Ignores the write error: the program has ended without reading its input, and its
            // exit status tells the outcome.
        }
    }

    private static CompletableFuture<String> read(InputStream stream) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try (stream) {
                        return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                THREADS);
    }
}
