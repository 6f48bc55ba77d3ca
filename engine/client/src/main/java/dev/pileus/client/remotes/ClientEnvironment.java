package dev.pileus.client.remotes;

import dev.pileus.base.ProcessVariables;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The inputs that determine where the stock clients keep their files.
///
/// @param environment variables of the process
/// @param home the user's home directory
/// @param root the parent of `etc`, `run` and `var`: `/` except in tests
public record ClientEnvironment(
        Map<String, String> environment, Path home, Path root, OperatingSystem system) {
    public ClientEnvironment {
        environment =
                system == OperatingSystem.WINDOWS
                        ? ProcessVariables.asOnWindows(environment)
                        : Map.copyOf(environment);
    }

    public enum OperatingSystem {
        LINUX,
        MACOS,
        WINDOWS
    }

    /// Returns the environment of this process.
    public static ClientEnvironment real() {
        var home = home(ProcessVariables.ofThisProcess(), System.getProperty("user.home"));
        return new ClientEnvironment(
                ProcessVariables.ofThisProcess(), home, home.getRoot(), thisSystem());
    }

    /// Returns the home directory. Prefers `HOME`, which the stock clients use and Java ignores.
    static Path home(Map<String, String> environment, String otherwise) {
        var named = Path.of(environment.getOrDefault("HOME", ""));
        return named.isAbsolute() ? named : Path.of(otherwise).toAbsolutePath();
    }

    /// The value of a variable that is set and not empty.
    Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    }

    private static OperatingSystem thisSystem() {
        var name = System.getProperty("os.name", "").toLowerCase(Locale.ROOT);
        if (name.startsWith("windows")) {
            return OperatingSystem.WINDOWS;
        }
        return name.startsWith("mac") ? OperatingSystem.MACOS : OperatingSystem.LINUX;
    }
}
