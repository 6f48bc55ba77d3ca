package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchConfigurationTest {
    @TempDir private Path original;

    @Test
    void changesStayInTheCopyAndEndWithIt() throws IOException {
        var connections = Files.writeString(original.resolve("connections.json"), "production");
        Files.createDirectory(original.resolve("history"));

        var copy = ScratchConfiguration.copyOf(original);
        try (copy) {
            assertThat(copy.directory().resolve("connections.json")).hasContent("production");
            assertThat(copy.directory().resolve("history")).doesNotExist();
            Files.writeString(copy.directory().resolve("connections.json"), "unmarked");
        }

        assertThat(connections).hasContent("production");
        assertThat(copy.directory()).doesNotExist();
    }

    @Test
    void isEmptyForANewUser() throws IOException {
        try (var copy = ScratchConfiguration.copyOf(original.resolve("missing"))) {
            assertThat(copy.directory()).isEmptyDirectory();
        }
    }
}
