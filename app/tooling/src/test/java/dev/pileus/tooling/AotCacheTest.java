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
import org.junit.jupiter.params.provider.ValueSource;

/// Machine code in an AOT cache crashes on processors that lack an instruction of the builder's.
@EnabledOnOs(value = OS.LINUX, disabledReason = "Only the programs for Linux have AOT caches")
class AotCacheTest {
    private static final Path ROOT = Path.of("../..");

    @Test
    void holdsNoMachineCode(@TempDir Path folder) {
        var log =
                Command.of(
                                System.getProperty("java.home") + "/bin/java",
                                "@" + ROOT.resolve("installers/jvm.options"),
                                "-XX:AOTCacheOutput=" + folder.resolve("cache"),
                                "-Xlog:aot",
                                "-version")
                        .output();

        // "ac" is the region of code, in both the recording and the cache.
        assertThat(log.lines().filter(line -> line.contains("Shared file region (ac)")))
                .hasSize(2)
                .allMatch(line -> line.matches(".*: +0 bytes.*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pileus", "installers/pileus", "installers/package"})
    void isWrittenAndReadWithTheSharedOptions(String script) throws IOException {
        assertThat(Files.readString(ROOT.resolve(script))).containsPattern("\"@\\S+/jvm.options\"");
    }
}
