package dev.pileus.base;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Builds the command lines that start the engine's programs.
///
/// The archives for Windows and macOS describe each program by a jar and a file of JVM options in
/// `lib/engine`. Those are started without the script, since `cmd.exe` would interpret `&` and `%`
/// in a path, and hide the daemon's process ID.
///
/// @param script the path of the launcher `pileus`
public record EngineLauncher(String script) {
    /// Returns the launcher that has started this process; empty if it has no engine.
    public static Optional<EngineLauncher> ofThisProcess() {
        return Optional.ofNullable(System.getProperty("pileus.door")).map(EngineLauncher::new);
    }

    /// Returns the words that precede `sandbox` and its arguments.
    public List<String> admin() {
        return isArchive() ? java("admin") : List.of(script);
    }

    /// Returns the words that precede the daemon's options.
    public List<String> daemon() {
        return isArchive() ? java("daemon") : List.of(script, "engine", "daemon");
    }

    private boolean isArchive() {
        return Files.isDirectory(programs());
    }

    private Path programs() {
        return Path.of(script).resolveSibling("lib").resolve("engine");
    }

    private List<String> java(String program) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + programs().resolve(program + ".options"),
                "-Dpileus.door=" + script,
                "-Dstdout.encoding=UTF-8",
                "-Dstderr.encoding=UTF-8",
                "-jar",
                programs().resolve(program + ".jar").toString());
    }
}
