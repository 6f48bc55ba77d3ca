package dev.pileus.base;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Locates the sandbox, which the admin tool starts and the console looks for.
public final class SandboxLocation {
    private SandboxLocation() {}

    public static Path ofThisUser() {
        var environment = ProcessVariables.ofThisProcess();
        var local = environment.getOrDefault("LOCALAPPDATA", "");
        return ThisSystem.isWindows() && !local.isEmpty()
                ? Path.of(local, "Pileus", "sandbox")
                : standard(environment, System.getProperty("user.name"));
    }

    /// Returns the default directory. Avoids root's home, which other users cannot traverse: a
    /// container's root is an unprivileged user on the host and could not reach its files.
    public static Path standard(Map<String, String> environment, String user) {
        var data =
                Optional.ofNullable(environment.get("XDG_DATA_HOME"))
                        .filter(text -> !text.isEmpty())
                        .map(Path::of)
                        .orElseGet(() ->
                                user.equals("root")
                                        ? Path.of("/var/lib")
                                        : Path.of(
                                                System.getProperty("user.home"),
                                                ".local",
                                                "share"));
        return data.resolve("pileus").resolve("sandbox");
    }
}
