package dev.pileus.cloud.os;

import dev.pileus.base.Subprocess;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/// Starts real processes, in the C locale so that their output can be parsed.
public final class InstalledPrograms implements Programs {
    /// The system folders searched for programs after `PATH`, which lacks them after a plain `su`.
    private static final String SYSTEM_PATH = "/usr/local/sbin:/usr/sbin:/sbin:/usr/bin:/bin";

    @Override
    public boolean has(String program) {
        return find(program).isPresent();
    }

    @Override
    public Result run(List<String> command, String input, Duration limit) {
        var words = String.join(" ", command);
        try {
            var ended = start(command).input(input).await(limit);
            return new Result(words, ended.code(), ended.output(), ended.errors());
        } catch (TimeoutException e) {
            throw new CloudException(
                    Notice.error("os.late", words, limit.toSeconds()),
                    CloudException.Kind.TIMED_OUT,
                    e);
        } catch (IOException e) {
            throw new CloudException(
                    Notice.error("os.broken", words, String.valueOf(e.getMessage())), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CloudException(Notice.error("os.interrupted"), e);
        }
    }

    private static Subprocess start(List<String> command) {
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
            return Subprocess.start(builder);
        } catch (IOException e) {
            throw new CloudException(
                    Notice.error("os.broken", program, String.valueOf(e.getMessage())), e);
        }
    }

    private static Optional<Path> find(String program) {
        var path = System.getenv().getOrDefault("PATH", "") + ":" + SYSTEM_PATH;
        return Subprocess.find(program, path);
    }
}
