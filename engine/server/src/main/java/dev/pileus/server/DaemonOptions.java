package dev.pileus.server;

import ch.qos.logback.classic.Level;
import dev.pileus.client.ThisProgram;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The daemon's command-line options.
///
/// @param stateDir the directory for all its state; `INCUS_DIR` for the stock client
/// @param group the group that may use the socket besides the owner; empty for the owner's group
public record DaemonOptions(Path stateDir, String group, Level logLevel) {
    static final String HELP =
            """
            Usage: %s daemon [--state-dir DIR] [--group GROUP] [--log-level LEVEL]
            Runs one member.
                  --state-dir DIR     where the member keeps everything (else: $PILEUS_DIR)
                  --group GROUP       who may use the socket beside the owner
                  --log-level LEVEL   error, warn, info (default) or debug
              -h, --help              show this text
              -V, --version           print the version
            """
                    .formatted(ThisProgram.ENGINE_COMMAND);

    private static final List<String> NAMES = List.of("--state-dir", "--group", "--log-level");
    private static final List<String> LEVELS = List.of("error", "warn", "info", "debug");

    /// Returns the default options for a state directory.
    public static DaemonOptions in(Path stateDir) {
        return new DaemonOptions(stateDir, "", Level.INFO);
    }

    public DaemonOptions {
        stateDir = stateDir.toAbsolutePath();
    }

    /// Parses `--name VALUE` and `--name=VALUE`. Avoids picocli, whose class file version is too
    /// old for the JVM's class caches, which adds 0.1 s to every start.
    ///
    /// @throws IllegalArgumentException with a message for the user if an option is invalid
    static DaemonOptions parse(String[] arguments, Map<String, String> environment) {
        var values = new HashMap<String, String>();
        for (var i = 0; i < arguments.length; i++) {
            var parts = arguments[i].split("=", 2);
            if (!NAMES.contains(parts[0])) {
                throw new IllegalArgumentException("unknown option '" + arguments[i] + "'");
            }
            if (parts.length == 1 && ++i == arguments.length) {
                throw new IllegalArgumentException(parts[0] + " needs a value");
            }
            values.put(parts[0], parts.length == 2 ? parts[1] : arguments[i]);
        }
        var stateDir =
                values.getOrDefault("--state-dir", environment.getOrDefault("PILEUS_DIR", ""));
        if (stateDir.isEmpty()) {
            // Refuses an empty path: an unset variable must not make the current directory the
            // state directory.
            throw new IllegalArgumentException("say where: --state-dir DIR, or PILEUS_DIR=DIR");
        }
        var level = values.getOrDefault("--log-level", "info").toLowerCase(Locale.ROOT);
        if (!LEVELS.contains(level)) {
            throw new IllegalArgumentException(
                    "--log-level is one of " + String.join(", ", LEVELS));
        }
        return new DaemonOptions(
                Path.of(stateDir), values.getOrDefault("--group", ""), Level.toLevel(level));
    }
}
