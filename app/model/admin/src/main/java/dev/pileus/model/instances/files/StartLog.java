package dev.pileus.model.instances.files;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds the reason for a failed start in the log of LXC or QEMU.
public final class StartLog {
    private static final String LXC = "lxc.log";
    private static final String QEMU = "qemu.log";

    /// The first errors name the cause; later ones follow from it.
    private static final int MOST_LINES = 3;

    private static final int LONGEST_LINE = 300;

    private static final Pattern ERROR =
            Pattern.compile(
                    "(?:lxc\\S* .*?\\d ERROR +\\S+ - \\S+ +(?:\\d+ |- )|qemu-\\S+: (?!.*warning:|terminating on signal))(.+)");
    private static final Pattern ABORTED =
            Pattern.compile("Failed to (spawn|initialize) container|container state \"ABORTING\"");

    private StartLog() {}

    /// Returns the name of the log that a start writes.
    public static String nameFor(Instance instance) {
        return instance.isVirtualMachine() ? QEMU : LXC;
    }

    /// Returns the first error messages of a log, one per line, without time and source position.
    public static String errors(String log) {
        return log.lines()
                .map(ERROR::matcher)
                .filter(Matcher::matches)
                .map(line -> line.group(1))
                .map(line ->
                        line.length() > LONGEST_LINE ? line.substring(0, LONGEST_LINE) + "…" : line)
                .distinct()
                .limit(MOST_LINES)
                .collect(Collectors.joining("\n"));
    }

    /// Returns the errors of a container's log if it records a failed start. A container that ran
    /// and stopped normally may have logged errors too.
    public static Optional<String> failure(String log) {
        return ABORTED.matcher(log).find() ? Optional.of(errors(log)) : Optional.empty();
    }

    /// Returns the log that explains a server's error. Empty if the start failed before the runtime
    /// was launched, since the log is then that of an earlier start.
    static Optional<String> explaining(String error) {
        if (error.contains("forkstart") || error.contains("forklxc")) {
            return Optional.of(LXC);
        }
        return error.contains("qemu-system") ? Optional.of(QEMU) : Optional.empty();
    }

    /// Puts the log's errors before those of a failed start. Returns the failure itself if the log
    /// has none or cannot be read. Blocks.
    public static StepPlan.FailedException explain(
            StepPlan.FailedException failure, ServerApi server, InstanceKey instance) {
        if (!(failure.words() instanceof Phrase.Verbatim(var error))) {
            return failure;
        }
        try {
            return explaining(error)
                    .map(log ->
                            errors(
                                    server.instances()
                                            .log(instance.project(), instance.name(), log)))
                    .filter(lines -> !lines.isEmpty())
                    .map(lines ->
                            new StepPlan.FailedException(
                                    new Phrase.Failed(
                                            Phrase.of("page.start.errors", lines), error)))
                    .orElse(failure);
        } catch (ClientException unreadable) {
            failure.addSuppressed(unreadable);
            return failure;
        }
    }
}
