package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The `sh` launcher of the portable archives, with a script in the place of Java.
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The launcher needs sh")
class PortableLauncherTest {
    @TempDir private Path folder;
    private Path home;

    @BeforeEach
    void unpackAndLink() throws IOException {
        home = Files.createDirectory(folder.resolve("my pileus")).toRealPath();
        Files.copy(Path.of("../../installers/launchers/pileus"), home.resolve("pileus"));
        Files.createSymbolicLink(folder.resolve("link"), Path.of("my pileus/pileus"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"25", "25.0.1", "26-ea"})
    void passesTheArgumentsToJava25OrNewer(String version) throws IOException {
        installJava(version);

        assertThat(launch().output().lines())
                .contains(home + "/lib/*")
                .endsWith("dev.pileus.desktop.ConsoleMain", "--connect", "two words");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.8.0_402", "17.0.9", "24"})
    void refusesAnOlderJava(String version) throws IOException {
        installJava(version);

        var ended = launch();

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.errors()).contains("needs Java 25 or newer", "is Java " + version);
    }

    @Test
    void saysThatJavaIsMissing() {
        var ended = launch();

        assertThat(ended.exitCode()).isEqualTo(1);
        assertThat(ended.errors()).contains("needs Java 25 or newer", "JAVA_HOME");
    }

    @Test
    void startsCommandsWithoutTheWindow() throws IOException {
        installJava("25");

        assertThat(launch("check").output().lines())
                .contains("@" + home + "/lib/command.options")
                .endsWith("dev.pileus.command.CommandMain", "check", "two words");
    }

    @Test
    void startsBackupsWithTheOptionsForTransfers() throws IOException {
        installJava("25");

        assertThat(launch("backup").output().lines())
                .contains("@" + home + "/lib/transfer.options", "dev.pileus.command.CommandMain");
    }

    @Test
    @EnabledOnOs(
            value = OS.LINUX,
            disabledReason = "Only there does the locale decide on file names")
    void choosesUtf8WhereThereIsNoLocale() throws IOException {
        installJava("25");

        assertThat(launch("backup").output().lines()).contains("locale C.UTF-8");
    }

    @Test
    void offersTheSandboxOnlyWithTheEngine() throws IOException {
        installJava("25");
        assertThat(launch("sandbox").output()).doesNotContain("pileus.door", "admin.jar");

        Files.createDirectories(home.resolve("lib/engine"));

        var door = "-Dpileus.door=" + home + "/pileus";
        assertThat(launch().output().lines()).contains(door);
        assertThat(launch("sandbox").output().lines())
                .endsWith(door, "-jar", home + "/lib/engine/admin.jar", "sandbox", "two words");
    }

    @Test
    void aCheckWithoutJavaCouldNotCheck() {
        assertThat(launch("check").exitCode()).isEqualTo(3);
    }

    private void installJava(String version) throws IOException {
        var script =
                """
                #!/bin/sh
                [ "$1" != -version ] || printf 'Picked up options\\nopenjdk version "%s" 2025\\n' >&2
                [ "$1" = -version ] || printf '%%s\\n' "locale ${LC_ALL:-}" "$@"
                """
                        .formatted(version);
        var java = Files.createDirectories(folder.resolve("a jdk/bin")).resolve("java");
        // written by another process: a file that this JVM has open during a fork cannot be run
        Command.of("sh", "-c", "cat >\"$0\" && chmod +x \"$0\"", java.toString())
                .reading(script)
                .output();
    }

    private Command.Result launch() {
        return launch("--connect");
    }

    private Command.Result launch(String first) {
        var environment =
                Map.of(
                        "PATH",
                        System.getenv("PATH"),
                        "JAVA_HOME",
                        folder.resolve("a jdk").toString());
        return Command.of("sh", folder.resolve("link").toString(), first, "two words")
                .in(environment)
                .run();
    }
}
