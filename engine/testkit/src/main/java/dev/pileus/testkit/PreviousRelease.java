package dev.pileus.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;

/// The daemon of an earlier release, built once from the git history and kept in the user's cache
/// folder, which `mvn clean` does not touch.
enum PreviousRelease {
    /// The last release with an older database schema.
    OLDER_SCHEMA("88053788"),
    /// The last release that wrote no `backup.yaml` beside an instance.
    WITHOUT_RECORDS("e153f603"),
    LATEST("3ba9aa05");

    /// The build directory of each module under the Maven profile `unchecked`, with which the
    /// previous release is built.
    static final String BUILD = "target/unchecked/target";

    private static final Duration BUILT_WITHIN = Duration.ofMinutes(15);

    private final String commit;

    PreviousRelease(String commit) {
        this.commit = commit;
    }

    /// Describes why the release cannot be built; empty if it can.
    Optional<String> missing() {
        return ProgramPaths.find("git").isPresent()
                        && Command.of("git", "cat-file", "-e", commit + "^{commit}")
                                        .run()
                                        .exitCode()
                                == 0
                ? Optional.empty()
                : Optional.of(
                        "Upgrade tests need git and the commit %s in this clone: git fetch --unshallow"
                                .formatted(commit));
    }

    /// Returns the release's launcher script, after building its daemon if necessary. A file lock
    /// keeps other JVMs from building at the same time.
    synchronized Path launcher() {
        var folder = cache().resolve("release-" + commit);
        var complete = folder.resolve("complete");
        var launcher = folder.resolve("pileus");
        try {
            Files.createDirectories(cache());
            try (var lock =
                    FileChannel.open(
                            cache().resolve("release-" + commit + ".lock"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE)) {
                lock.lock();
                if (!Files.exists(complete) || !PileusScript.hasEngine(launcher, BUILD)) {
                    export(folder);
                    build(folder);
                    Files.createFile(complete);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot build the previous release in " + folder, e);
        }
        return launcher;
    }

    private static Path cache() {
        return Optional.ofNullable(System.getenv("XDG_CACHE_HOME"))
                .filter(folder -> !folder.isEmpty())
                .map(Path::of)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".cache"))
                .resolve("pileus-tests");
    }

    /// Replaces the folder, which an interrupted build may have left, with the release's sources.
    private void export(Path folder) throws IOException {
        Command.of("rm", "-rf", folder.toString()).output();
        var archive = Files.createDirectories(folder).resolve("sources.tar");
        var clone = Command.of("git", "rev-parse", "--show-toplevel").output();
        Command.of("git", "-C", clone, "archive", "-o", archive.toString(), commit).output();
        Command.of("tar", "-xf", archive.toString(), "-C", folder.toString()).output();
        Files.delete(archive);
    }

    private void build(Path folder) throws IOException {
        var environment = new HashMap<>(System.getenv());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("MAVEN_BASEDIR", folder.toString());
        environment.remove("MAVEN_PROJECTBASEDIR");
        var maven = ProgramPaths.find("mvn").orElse(folder.resolve(".mvn/wrapper/mvnw"));
        var result =
                Command.of(
                                maven.toString(),
                                "-B",
                                "-q",
                                "-f",
                                folder.resolve("pom.xml").toString(),
                                "-Dpileus.build=" + commit,
                                "-Punchecked",
                                "-pl",
                                "engine/server",
                                "-am",
                                "package",
                                "-Dmaven.test.skip=true",
                                "-Dspotless.check.skip=true")
                        .in(environment)
                        .within(BUILT_WITHIN)
                        .run();
        if (result.exitCode() != 0) {
            throw new IOException("Maven has failed:\n" + result.output() + result.errors());
        }
    }
}
