package dev.pileus.testkit;

import dev.pileus.base.Subprocess;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Locates executables independently of the `PATH` that the tests were started with.
final class ProgramPaths {
    /// The directories searched for executables. Debian and Zabbly keep the Incus daemon outside of
    /// the usual path, and `PATH` of root often lacks the `sbin` directories.
    private static final List<String> DIRECTORIES =
            List.of(
                    "/usr/local/sbin",
                    "/usr/local/bin",
                    "/usr/sbin",
                    "/usr/bin",
                    "/sbin",
                    "/bin",
                    "/usr/libexec/incus",
                    "/opt/incus/bin");

    /// The search path for daemons, which call `ip`, `rsync`, `setfattr`, `tar`, `unsquashfs`, `xz`
    /// and others.
    static final String PATH = String.join(":", DIRECTORIES);

    /// The folder with the `incusd` and `incus` that most tests use.
    static final String INCUS_FOLDER =
            System.getenv().getOrDefault("PILEUS_INCUS", "/opt/incus7/bin");

    private ProgramPaths() {}

    /// Returns the executable with this name, or at this absolute path.
    static Optional<Path> find(String program) {
        return Subprocess.find(program, PATH);
    }
}
