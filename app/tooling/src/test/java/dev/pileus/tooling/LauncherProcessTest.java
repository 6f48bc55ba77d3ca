package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The console takes over the process of its launcher, so that ending that process ends it.
@EnabledOnOs(value = OS.LINUX, disabledReason = "Runs the launchers with bash")
class LauncherProcessTest {
    @TempDir Path home;

    @BeforeEach
    void installAJavaThatPrintsItsProcess() throws IOException {
        var java = Files.createDirectories(home.resolve("runtime/bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho $$\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--connect lab", "--sandbox"})
    void ofThePackage(String options) throws IOException {
        Files.copy(
                Path.of("../../installers/pileus"),
                Files.createDirectory(home.resolve("bin")).resolve("pileus"));
        Files.copy(
                Path.of("../../installers/options"),
                Files.createDirectory(home.resolve("lib")).resolve("options"));

        assertOneProcess("exec bash \"$1/bin/pileus\" " + options);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--connect lab", "--sandbox"})
    void ofTheSources(String options) {
        assertOneProcess(
                """
                fake=$1/runtime/bin/java
                . ../../pileus help >/dev/null
                for step in need_jdk need_drawing need_font want_containers satisfy build_if_changed engine
                do eval "$step() { :; }"; done
                with_cache() { cache=(); }
                jvm() { java=("$fake" class-path); }
                open_console \
                """
                        + options);
    }

    private void assertOneProcess(String script) {
        var launch = "export DISPLAY=desktop:0; echo $$; " + script;
        var processes = Command.of("bash", "-c", launch, "bash", home.toString()).output().lines();

        assertThat(processes.toList())
                .hasSize(2)
                .satisfies(both -> assertThat(both.getLast()).isEqualTo(both.getFirst()));
    }
}
