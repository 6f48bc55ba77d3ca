package dev.pileus.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Locates the launcher script `pileus` in or above the working directory, which runs the engine
/// that the build has packaged.
public final class PileusScript {
    /// The build directory below each module, which the script reads from `PILEUS_BUILD`.
    public static final String BUILD =
            Optional.ofNullable(System.getenv("PILEUS_BUILD")).orElse("target");

    static final String BUILD_COMMAND = "mvn package -DskipTests -pl engine/server,engine/cli -am";

    private static volatile boolean current;

    private PileusScript() {}

    /// Returns the path of the launcher script `pileus`; empty if it is not found or the engine is
    /// not packaged.
    static Optional<Path> find() {
        return Stream.iterate(Path.of("").toAbsolutePath(), at -> at != null, Path::getParent)
                .map(at -> at.resolve("pileus"))
                .filter(Files::isRegularFile)
                .filter(script -> hasEngine(script, BUILD))
                .findFirst();
    }

    /// Returns the environment in which the launcher script `pileus` runs the already packaged
    /// engine, without rebuilding it, on the JDK of the tests.
    static Map<String, String> environment(Path root) {
        return Map.of(
                "PATH",
                ProgramPaths.PATH,
                "HOME",
                root.toString(),
                "LANG",
                "C.UTF-8",
                "JAVA_HOME",
                System.getProperty("java.home"),
                "PILEUS_BUILD",
                BUILD,
                "PILEUS_SHORT_LIVED",
                Optional.ofNullable(System.getenv("PILEUS_SHORT_LIVED")).orElse(""),
                HostTraces.MARK,
                root.toString());
    }

    static boolean hasEngine(Path script, String build) {
        return engineModules(script, build).contains("server");
    }

    /// Checks, once for each JVM, that the packaged engine is newer than its sources.
    ///
    /// @throws IllegalStateException if it is not, with the command that builds it
    static void requireCurrentEngine() {
        if (!current) {
            find().ifPresent(script -> requireCurrentEngine(script, BUILD));
            current = true;
        }
    }

    static void requireCurrentEngine(Path script, String build) {
        var packaged = modified(script.resolveSibling("engine/server/" + build + "/packaged"));
        for (var module : engineModules(script, build)) {
            try (var sources =
                    Files.walk(script.resolveSibling("engine/" + module + "/src/main"))) {
                var newer =
                        sources.filter(Files::isRegularFile)
                                .filter(file -> modified(file).compareTo(packaged) > 0)
                                .findFirst();
                if (newer.isPresent()) {
                    throw new IllegalStateException(
                            "The engine was built before %s changed. Build it again: %s"
                                    .formatted(newer.get(), BUILD_COMMAND));
                }
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot read the sources of " + module, e);
            }
        }
    }

    /// Returns the modules below `engine` whose jars are on the daemon's class path.
    private static List<String> engineModules(Path script, String build) {
        var folder = script.resolveSibling("engine/server/" + build + "/app");
        var modules = new ArrayList<String>();
        if (Files.isDirectory(folder)) {
            try (var jars = Files.newDirectoryStream(folder, "pileus-*.jar")) {
                jars.forEach(jar -> modules.add(jar.getFileName().toString().split("-", -1)[1]));
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot look into " + folder, e);
            }
        }
        return modules;
    }

    private static FileTime modified(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException absent) {
            return FileTime.fromMillis(0);
        }
    }
}
