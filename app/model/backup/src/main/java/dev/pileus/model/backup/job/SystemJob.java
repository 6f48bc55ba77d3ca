package dev.pileus.model.backup.job;

import dev.pileus.base.ProgramResult;
import dev.pileus.base.Subprocess;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/// Runs the commands for a saved schedule that users could also type. Methods block.
public final class SystemJob {
    /// The system property with which tests replace the shell, so as to leave the host's scheduler
    /// alone.
    public static final String SHELL = "pileus.scheduler.shell";

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /// Matches what `systemctl` and `launchctl` print outside of the user's session, as under cron.
    private static final Pattern NO_SESSION =
            Pattern.compile("Failed to connect to|Could not find domain|Domain does not support");

    private final SystemScheduler scheduler;

    SystemJob(SystemScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /// Returns whether the job is enabled as it was saved; empty if the scheduler cannot be asked.
    public Optional<Boolean> isEnabled() throws InterruptedException {
        try {
            var answer = run(scheduler.query());
            return Optional.of(answer.succeeded())
                    .filter(enabled -> enabled || !NO_SESSION.matcher(answer.output()).find());
        } catch (IOException | TimeoutException unanswered) {
            return Optional.empty();
        }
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
        try {
            var result = run(command);
            return result.succeeded() ? Optional.empty() : Optional.of(result.output().strip());
        } catch (IOException | TimeoutException e) {
            return Optional.of(e.toString());
        }
    }

    private ProgramResult run(String command)
            throws IOException, TimeoutException, InterruptedException {
        var words =
                scheduler instanceof WindowsTask
                        ? List.of("cmd.exe", "/d", "/v:off", "/s", "/c", '"' + command + '"')
                        : List.of(System.getProperty(SHELL, "/bin/sh"), "-c", command);
        return Subprocess.start(new ProcessBuilder(words).redirectErrorStream(true))
                .await(PATIENCE);
    }
}
