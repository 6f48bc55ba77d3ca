package dev.pileus.command;

import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.job.JobAccess;
import dev.pileus.model.backup.job.RunRecorder;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/// The `backup test` of a schedule, parsed from the arguments that were saved for it.
final class ScheduledProof {
    /// The schedule supplies the connection, and a run that tests nothing must not count as passed.
    private static final List<String> REFUSED =
            List.of("--connect", "--via", "--token", "--passphrase-file", "--dry-run", "--help");

    private final BackupTestCommand command = new BackupTestCommand();
    private final CommandLine line = new CommandLine(command).setExpandAtFiles(false);

    /// Parses the arguments.
    ///
    /// @throws CommandFailure if `backup test` would refuse them
    ScheduledProof(BackupSetup setup) {
        var words = new ArrayList<>(List.of("--from=" + setup.folder()));
        words.addAll(setup.test().orElseThrow());
        try {
            var parsed = line.parseArgs(words.toArray(String[]::new));
            for (var option : REFUSED) {
                if (parsed.hasMatchedOption(option)) {
                    throw new ParameterException(line, option);
                }
            }
        } catch (ParameterException wrong) {
            throw new CommandFailure(
                    Phrase.of("backupjob.cli.test", String.valueOf(wrong.getMessage())),
                    CommandFailure.USAGE);
        }
        var _ = command.request();
    }

    /// Runs the test, records its outcome, and returns its exit status.
    int run(JobAccess access, RunRecorder recorder, Invocation invocation) {
        ((ConnectOptions) Objects.requireNonNull(line.getMixins().get("connect"))).adopt(access);
        try {
            int status = command.run(invocation);
            if (status == 0) {
                recorder.passed();
            } else {
                recorder.failed(Phrase.of("backupjob.test.failed"));
            }
            return status;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(Phrase.of("command.interrupted"));
        }
    }
}
