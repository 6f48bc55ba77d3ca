package dev.pileus.command;

import dev.pileus.model.backup.run.Consistency;
import dev.pileus.model.change.StepPlan.FailedException;
import picocli.CommandLine.Option;

/// The options that say how running instances are read, as a picocli mixin.
final class ConsistencyOptions {
    @Option(
            names = "--consistency",
            paramLabel = "auto|snapshot|pause|stop",
            description =
                    "what may be done to a running instance, unless its user.pileus.backup.consistency says otherwise; default: auto, which pauses it unless one snapshot shows one moment")
    String mode = Consistency.DEFAULT.mode().id();

    @Option(
            names = "--max-pause",
            paramLabel = "SECONDS",
            description = "how long an instance may be paused or stopped; default: 120")
    int maxPause = Consistency.DEFAULT.maxPauseSeconds();

    @Option(
            names = "--before",
            paramLabel = "COMMAND",
            description = "a shell command to run in each running instance before it is read")
    String before = "";

    @Option(
            names = "--after",
            paramLabel = "COMMAND",
            description = "one to run in it afterwards, also after a failure")
    String after = "";

    Consistency value() {
        try {
            return new Consistency(Consistency.Mode.parse(mode), maxPause, before, after);
        } catch (FailedException wrong) {
            throw new CommandFailure(wrong.words(), CommandFailure.USAGE);
        }
    }
}
