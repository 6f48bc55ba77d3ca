package dev.pileus.model.backup.job;

import dev.pileus.client.remotes.ClientEnvironment;
import dev.pileus.client.remotes.ClientEnvironment.OperatingSystem;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The command line and environment of a scheduled run.
record JobCommand(List<String> words, Map<String, String> variables) {
    /// The variables that decide how a connection is found and opened, and which build starts.
    private static final Pattern INHERITED =
            Pattern.compile(
                    "HOME|PATH|JAVA_HOME|(INCUS|LXD)_(CONF|GLOBAL_CONF|DIR|SOCKET)|PILEUS_(SSH_CONFIG|BUILD)|(?i:(https|all|no)_proxy)");

    /// A missed run starts when the computer wakes, possibly before its network.
    private static final String SECONDS_TO_CONNECT = "120";

    JobCommand {
        Stream.concat(words.stream(), variables.values().stream())
                .filter(text -> text.chars().anyMatch(Character::isISOControl))
                .findFirst()
                .ifPresent(text -> {
                    throw new FailedException(Phrase.of("backupjob.unquotable", text));
                });
    }

    static JobCommand of(
            Path launcher, String id, String name, Path configuration, ClientEnvironment process) {
        var variables = new TreeMap<String, String>();
        variables.put("JAVA_HOME", System.getProperty("java.home"));
        variables.putAll(process.environment());
        variables.keySet().removeIf(INHERITED.asMatchPredicate().negate());
        if (process.system() == OperatingSystem.LINUX) {
            variables.put(
                    "XDG_CONFIG_HOME", String.valueOf(configuration.toAbsolutePath().getParent()));
            // The JVM encodes file names by the locale.
            variables.put("LC_ALL", "C.UTF-8");
        }
        var words =
                new ArrayList<>(
                        List.of(
                                launcher.toString(),
                                "backup",
                                "job",
                                id,
                                "--wait",
                                SECONDS_TO_CONNECT));
        if (!name.equals(BackupSetup.DEFAULT)) {
            words.addAll(List.of("--name", name));
        }
        return new JobCommand(words, variables);
    }

    /// Returns the script that starts this installation: the one that has named itself, or else the
    /// one beside the folder `lib`.
    static Path launcher(OperatingSystem system) {
        var firstJar = System.getProperty("java.class.path").split(File.pathSeparator, 2)[0];
        var launcher =
                Optional.ofNullable(System.getProperty("pileus.door"))
                        .map(Path::of)
                        .orElseGet(() ->
                                Path.of(
                                        firstJar,
                                        "..",
                                        "..",
                                        system == OperatingSystem.WINDOWS
                                                ? "pileus.cmd"
                                                : "pileus"))
                        .toAbsolutePath()
                        .normalize();
        if (!Files.isRegularFile(launcher)) {
            throw new FailedException(Phrase.of("backupjob.noLauncher", launcher.toString()));
        }
        return launcher;
    }
}
