package dev.pileus.model.backup.restic;

import dev.pileus.api.Json;
import dev.pileus.base.Deadline;
import dev.pileus.model.backup.store.StoreException;
import dev.pileus.model.text.Phrase;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// One run of restic, for one thread at a time. An interrupt, a lack of progress and [#close] kill
/// it with its children. SIGTERM would not do: restic 0.18 then waits for the end of its input.
///
/// Unlike `Subprocess`, it streams, and has no limit on the total time.
final class ResticProcess implements AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(100);
    private static final Duration DRAIN = Duration.ofSeconds(10);

    /// A slow line needs many minutes for the packs that are under way.
    private static final Duration SILENCE = Duration.ofMinutes(30);

    /// How long restic may repeat a request without progress. By itself it takes 15 minutes.
    private static final Duration RETRYING = Duration.ofMinutes(2);

    private static final String RETRY = "returned error, retrying";
    private static final int FEWEST_RETRIES = 3;
    private static final int KEPT_LINES = 40;
    private static final int LONGEST_DETAIL = 400;

    private final Process process;
    private final Map<String, String> variables;
    private final Thread errorReader;
    private final List<String> errors = Collections.synchronizedList(new ArrayList<>());
    private final AtomicInteger retries = new AtomicInteger();
    private @Nullable Thread outputReader;
    private volatile @Nullable Thread waiting;
    private volatile Deadline silence = Deadline.in(SILENCE);
    private volatile Deadline retrying = Deadline.never();
    private volatile boolean silent;
    private volatile boolean killed;
    private volatile String result = "";

    /// A call that blocks on restic.
    private interface Wait {
        int run() throws IOException, InterruptedException;
    }

    ResticProcess(ProcessBuilder builder) throws IOException {
        variables = builder.environment();
        process = builder.start();
        errorReader = lines(process.getErrorStream(), this::onError);
        Thread.ofPlatform().daemon().name("restic").start(this::watch);
    }

    /// Keeps the last line of the output for [#finish], instead of offering it to [#read].
    ResticProcess keepingResult() {
        outputReader = lines(process.getInputStream(), this::onOutput);
        return this;
    }

    void write(byte[] bytes, int offset, int length) throws ResticFault.Failure {
        await(() -> {
            process.getOutputStream().write(bytes, offset, length);
            return length;
        });
    }

    /// Reads the output, which ends only if restic has succeeded.
    int read(byte[] bytes, int offset, int length) throws ResticFault.Failure {
        int count = await(() -> process.getInputStream().read(bytes, offset, length));
        if (count < 0) {
            finish();
        }
        return count;
    }

    /// Ends the input, waits for success, and returns the last line of the output.
    String finish() throws ResticFault.Failure {
        int status =
                await(() -> {
                    process.getOutputStream().close();
                    process.waitFor();
                    if (outputReader != null) {
                        outputReader.join();
                    }
                    errorReader.join(DRAIN);
                    return process.exitValue();
                });
        if (status != 0) {
            throw failure();
        }
        return result;
    }

    /// Returns whether restic has written such a message.
    boolean hasWarned(Pattern warning) {
        return warning.matcher(messages()).find();
    }

    /// Returns whether restic was killed, which leaves its lock in the repository.
    boolean wasKilled() {
        return killed;
    }

    private int await(Wait wait) throws ResticFault.Failure {
        silence = Deadline.in(SILENCE);
        waiting = Thread.currentThread();
        try {
            requireNotInterrupted();
            int value = wait.run();
            if (value > 0) {
                retries.set(0);
            }
            return value;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure();
        } catch (IOException ended) {
            throw failure();
        } finally {
            waiting = null;
        }
    }

    private void requireNotInterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            close();
            throw new StoreException(Phrase.of("plan.stopped"));
        }
    }

    /// Describes why restic has ended or is ending.
    ResticFault.Failure failure() {
        try {
            errorReader.join(DRAIN);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        requireNotInterrupted();
        close();
        return describe(messages(), silent, variables);
    }

    static ResticFault.Failure describe(
            String messages, boolean silent, Map<String, String> variables) {
        var fault = ResticFault.of(messages);
        var detail =
                fault == ResticFault.OTHER || fault == ResticFault.UNREACHABLE
                        ? messages.lines().limit(2).collect(Collectors.joining(" "))
                        : fault.line(messages).orElse("");
        detail = ResticAccess.scrub(detail, variables);
        return new ResticFault.Failure(
                silent && fault == ResticFault.OTHER ? ResticFault.UNREACHABLE : fault,
                detail.substring(0, Math.min(detail.length(), LONGEST_DETAIL)));
    }

    private String messages() {
        return String.join("\n", List.copyOf(errors));
    }

    private void onOutput(String line) {
        // Progress lines begin with the elapsed time, and those of a backup tell nothing new.
        var news = line.replaceFirst("^\\[[\\d:]+] ", "");
        if (!news.isBlank()
                && !news.equals(result)
                && !news.contains("\"message_type\":\"status\"")) {
            result = news;
            retries.set(0);
            silence = Deadline.in(SILENCE);
        }
    }

    private void onError(String line) {
        if (errors.size() == KEPT_LINES) {
            // Repeated requests must not displace the warning of a skipped snapshot.
            errors.remove(
                    IntStream.range(KEPT_LINES / 2, KEPT_LINES)
                            .filter(at -> errors.get(at).contains(RETRY))
                            .findFirst()
                            .orElse(KEPT_LINES / 2));
        }
        errors.add(plain(line));
        if (line.contains(RETRY)) {
            int count = retries.incrementAndGet();
            if (count == 1) {
                retrying = Deadline.in(RETRYING);
            }
            boolean hopeless =
                    line.contains("<config/") || ResticFault.of(line) != ResticFault.UNREACHABLE;
            if (count >= FEWEST_RETRIES && (hopeless || retrying.passed())) {
                kill();
            }
        }
    }

    /// Unwraps a message that restic 0.18 writes as JSON.
    static String plain(String line) {
        try {
            return line.startsWith("{")
                    ? Json.mapper().readTree(line).path("message").asString(line).strip()
                    : line;
        } catch (JacksonException other) {
            return line;
        }
    }

    private void watch() {
        try {
            while (!process.waitFor(TICK)) {
                var caller = waiting;
                if (caller != null && (caller.isInterrupted() || silence.passed())) {
                    silent = silence.passed();
                    kill();
                }
            }
        } catch (InterruptedException e) {
            kill();
        }
    }

    private static Thread lines(InputStream stream, Consumer<String> listener) {
        return Thread.ofPlatform()
                .daemon()
                .name("restic")
                .start(() -> {
                    try (var reader =
                            new BufferedReader(
                                    new InputStreamReader(stream, StandardCharsets.UTF_8))) {
                        reader.lines().forEach(listener);
                    } catch (IOException | UncheckedIOException closed) {
                        // The exit status reports the failure.
                    }
                });
    }

    /// Leaves the pipes open, since restic would take the end of its input for that of the file.
    private void kill() {
        if (process.isAlive()) {
            killed = true;
            var children = process.descendants().toList();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Override
    public void close() {
        kill();
        // A process on a lost mount does not end.
        var _ =
                process.onExit()
                        .completeOnTimeout(process, DRAIN.toSeconds(), TimeUnit.SECONDS)
                        .join();
        process.destroyForcibly();
    }
}
