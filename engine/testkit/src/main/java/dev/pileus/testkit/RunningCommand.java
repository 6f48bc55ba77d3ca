package dev.pileus.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;

/// A command that runs while the test goes on. Its input and output are pipes, not a terminal. Each
/// wait fails with the output so far after five minutes.
public final class RunningCommand implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Process process;
    private final StringBuilder output = new StringBuilder();
    private final Thread reader;
    private int matchedUntil;

    RunningCommand(Process process) {
        this.process = process;
        this.reader = Thread.ofPlatform().daemon().start(this::capture);
    }

    /// Starts a command on this machine.
    public static RunningCommand start(Command command) {
        try {
            return new RunningCommand(command.builder().redirectErrorStream(true).start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns standard output and standard error so far.
    public synchronized String output() {
        return output.toString();
    }

    /// Waits for a regular expression in the output that follows the previous match.
    ///
    /// @throws AssertionError if the command ends without it
    public MatchResult awaitOutput(String regex) {
        var pattern = Pattern.compile(regex, Pattern.MULTILINE);
        waitFor(regex, () -> !reader.isAlive() || pattern.matcher(output()).find(matchedUntil));
        var matcher = pattern.matcher(output());
        if (!matcher.find(matchedUntil)) {
            throw new AssertionError("Ended without " + regex + ":\n" + output());
        }
        matchedUntil = matcher.end();
        return matcher.toMatchResult();
    }

    /// Sends a line to standard input.
    public void type(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException("The command reads no more:\n" + output(), e);
        }
    }

    /// Waits for the end of the command and of its output, and returns the exit code.
    public int awaitExit() {
        waitFor("the end", () -> !process.isAlive() && !reader.isAlive());
        return process.exitValue();
    }

    /// Kills the command and its descendants, and waits for its end.
    public void kill() {
        var descendants = process.descendants().toList();
        descendants.forEach(ProcessHandle::destroyForcibly);
        // Kills `nsenter` itself only if it has no child. Otherwise it must outlive and reap the
        // child, or this machine's process 1 would have to.
        if (descendants.isEmpty()) {
            process.toHandle().destroyForcibly();
        }
        waitFor(
                "the end",
                () -> {
                    process.children().forEach(ProcessHandle::destroyForcibly);
                    return !process.isAlive();
                });
    }

    @Override
    public void close() {
        kill();
    }

    private void waitFor(String what, Callable<Boolean> condition) {
        try {
            await().atMost(TIMEOUT).pollInSameThread().pollDelay(Duration.ZERO).until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("Waited in vain for " + what + ":\n" + output(), e);
        }
    }

    private void capture() {
        try (var text = process.inputReader(UTF_8)) {
            for (int next = text.read(); next >= 0; next = text.read()) {
                append(Character.toString(next));
            }
        } catch (IOException e) {
            append("\n(" + e + ")");
        }
    }

    private synchronized void append(String text) {
        output.append(text);
    }
}
