package dev.pileus.model.internal.backup.job;

import dev.pileus.base.internal.Subprocess;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/// Runs the commands for a saved schedule that users could also type. Methods block.
public final class SystemJob {
    /// The system property with which tests replace the shell, so as to leave the host's scheduler
    /// alone.
    public static final String SHELL = "pileus.scheduler.shell";

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final SystemScheduler scheduler;

    SystemJob(SystemScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /// Returns false also if the scheduler cannot be asked.
    public boolean isEnabled() throws InterruptedException {
        return failure(scheduler.query()).isEmpty();
    }

    /// Enables the job, and asks the scheduler whether that has worked.
    ///
    /// @throws FailedException with the first command that has failed, and its output
    public void enable() throws InterruptedException {
        for (var command : scheduler.enable()) {
            require(command);
        }
        require(scheduler.query());
    }

    private void require(String command) throws InterruptedException {
        var failure = failure(command);
        if (failure.isPresent()) {
            throw new FailedException(Phrase.of("backupjob.enable.failed", command, failure.get()));
        }
    }

    private Optional<String> failure(String command) throws InterruptedException {
        var words =
                scheduler instanceof WindowsTask
                        ? List.of("cmd.exe", "/d", "/v:off", "/s", "/c", '"' + command + '"')
                        : List.of(System.getProperty(SHELL, "/bin/sh"), "-c", command);
        try {
            var result =
                    Subprocess.start(new ProcessBuilder(words).redirectErrorStream(true))
                            .await(PATIENCE);
            return result.succeeded() ? Optional.empty() : Optional.of(result.output().strip());
        } catch (IOException | TimeoutException e) {
            return Optional.of(e.toString());
        }
    }
}
