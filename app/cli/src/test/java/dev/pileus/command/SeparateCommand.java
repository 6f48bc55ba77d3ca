package dev.pileus.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs `pileus ARGUMENT...` in a JVM of its own, which a test can signal.
final class SeparateCommand {
    private SeparateCommand() {}

    /// Starts a command whose configuration is in `home/pileus`, and whose output goes to `log`.
    static Process start(Path home, Path log, List<String> arguments) throws IOException {
        return start(home, log, arguments, Map.of());
    }

    /// Does the same with further variables.
    static Process start(Path home, Path log, List<String> arguments, Map<String, String> variables)
            throws IOException {
        var command =
                new ArrayList<>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-Duser.home=" + home,
                                "-cp",
                                System.getProperty("java.class.path"),
                                CommandMain.class.getName()));
        command.addAll(arguments);
        var builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("HOME", home.toString());
        builder.environment().put("XDG_CONFIG_HOME", home.toString());
        builder.environment().putAll(variables);
        return builder.start();
    }
}
