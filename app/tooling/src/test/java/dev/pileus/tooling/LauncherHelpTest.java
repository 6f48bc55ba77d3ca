package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Help only prints, wherever it is asked for. The launchers run as copies, with programs that only
/// report that they were started.
@EnabledOnOs(value = OS.LINUX, disabledReason = "Runs the launchers with bash")
class LauncherHelpTest {
    private static final Path ROOT = Path.of("../..");

    @TempDir Path home;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--sandbox --help",
                "--sandbox --members 5 -h",
                "console --help",
                "--tour out --sandbox -h",
                "sandbox up --help",
                "engine daemon --dir x -h",
                "check --help",
                "compare -h",
                "test SomeTest --help",
                "check-release -h",
                "package deb --help",
                "train -h",
                "tool Tour -h",
                "tour --help",
                "bench --help",
                "bench console -h",
                "bench balance 5 -h"
            })
    void aFreshCloneInstallsAndBuildsNothing(String arguments) throws IOException {
        copyTheClone();
        var before = files();

        var output = runInTheClone(arguments);

        assertThat(output).startsWith("Pileus: a desktop console").doesNotContain("started");
        assertThat(files()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "--sandbox --members 5 -h, ConsoleMain --help",
        "--tour out --sandbox -h, ConsoleMain --help",
        "sandbox up --help, AdminMain sandbox up --help",
        "engine daemon --dir x -h, DaemonMain --help",
        "compare -h, CommandMain compare -h"
    })
    void aBuiltCloneStartsOnlyTheProgramThatPrints(String arguments, String started)
            throws IOException {
        copyTheClone();
        for (var module : List.of("app/desktop", "app/cli", "engine/server", "engine/cli")) {
            Files.createDirectories(home.resolve(module).resolve("target/unchecked/target/app"));
        }

        assertThat(runInTheClone(arguments).lines()).singleElement().asString().endsWith(started);
    }

    @ParameterizedTest
    @CsvSource({
        "--sandbox --help, console.jar --help",
        "-h --sandbox --members 5, console.jar --help",
        "--sandbox --version, console.jar --version",
        "--no-such-option --help, console.jar --help",
        "engine daemon --dir x -h, daemon.jar --help"
    })
    void thePackageStartsOnlyTheProgramThatPrints(String arguments, String started)
            throws IOException {
        copy("installers/pileus", "bin/pileus");
        copy("installers/options", "lib/options");
        install("runtime/bin/java");

        var output = run("bash bin/pileus " + arguments);

        assertThat(output.lines()).singleElement().asString().endsWith(started);
    }

    private void copyTheClone() throws IOException {
        for (var file :
                List.of(
                        "pileus",
                        ".ci/prerequisites",
                        ".ci/tests",
                        ".ci/named-tests",
                        "installers/options",
                        "installers/windows/wine")) {
            copy(file, file);
        }
        for (var program :
                List.of(
                        "jdk/bin/java",
                        "jdk/bin/javac",
                        "bin/mvn",
                        "bin/apt-get",
                        "bin/apt-cache",
                        ".mvn/wrapper/mvnw",
                        ".ci/check-release",
                        "installers/package")) {
            install(program);
        }
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"25\"\n");
    }

    private String runInTheClone(String arguments) {
        return run(
                "env -u PILEUS_BUILD JAVA_HOME=$PWD/jdk PATH=$PWD/bin:$PATH bash pileus "
                        + arguments);
    }

    private String run(String line) {
        return Command.of("bash", "-c", "cd \"$0\" && " + line + " 2>&1", home.toString()).output();
    }

    private void copy(String source, String target) throws IOException {
        Files.createDirectories(home.resolve(target).getParent());
        Files.copy(ROOT.resolve(source), home.resolve(target));
    }

    private void install(String program) throws IOException {
        var file = home.resolve(program);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\necho started \"$0\" \"$@\" >&2\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private List<Path> files() throws IOException {
        try (var files = Files.walk(home)) {
            return files.sorted().toList();
        }
    }
}
