package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The JDKs that `./pileus package msi` accepts. `./pileus test --windows` tries the installer.
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "Wine builds it there")
class WindowsJdkTest {
    /// Ends before anything is installed or built.
    private static final String SCRIPT =
            """
            jdk=$1
            . ../../pileus help >/dev/null
            satisfy() { echo accepted >&2; exit; }
            WINDOWS_JDK=$jdk package msi
            """;

    @TempDir private Path jdk;

    @Test
    void needsNoSecondJdkInGitBash() {
        var result = Command.of("bash", "-c", "uname() { echo MINGW64_NT-10.0; }\n" + SCRIPT).run();
        assertThat(result.errors()).contains("accepted");
    }

    @ParameterizedTest
    @CsvSource({
        "25, x86_64, jlink.exe, 0, accepted",
        "26.0.1, amd64, jlink.exe, 0, accepted",
        "24.0.2, x86_64, jlink.exe, 1, is JDK 24",
        "25, aarch64, jlink.exe, 1, for Windows on x64",
        "25, x86_64, jlink, 1, for Windows on x64"
    })
    void takesOnlyJdk25OrNewerForWindowsOnX64(
            String version, String architecture, String linker, int status, String message)
            throws IOException {
        Files.createFile(Files.createDirectory(jdk.resolve("bin")).resolve(linker));
        Files.writeString(
                jdk.resolve("release"),
                "JAVA_VERSION=\"%s\"\r\nOS_ARCH=\"%s\"\r\n".formatted(version, architecture));

        var result = Command.of("bash", "-c", SCRIPT, "bash", jdk.toString()).run();

        assertThat(result.errors()).contains(message);
        assertThat(result.exitCode()).isEqualTo(status);
    }
}
