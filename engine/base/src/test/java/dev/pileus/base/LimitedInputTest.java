package dev.pileus.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LimitedInputTest {
    @Test
    void readsAFileUpToItsLimit(@TempDir Path folder) throws IOException {
        var file = Files.write(folder.resolve("file"), new byte[100]);

        assertThat(LimitedInput.bytes(file, 100)).hasSize(100);
        assertThatThrownBy(() -> LimitedInput.bytes(file, 99))
                .isInstanceOf(LimitedInput.LimitException.class);
    }

    @Test
    void readsAStreamUpToItsLimit() throws IOException {
        var content = new byte[100];
        assertThat(new LimitedInput(new ByteArrayInputStream(content), 100).readAllBytes())
                .hasSize(100);
        assertThatThrownBy(new LimitedInput(new ByteArrayInputStream(content), 99)::readAllBytes)
                .isInstanceOf(LimitedInput.LimitException.class);
    }

    @Test
    void refusesAnEndlessDevice() {
        assertThatThrownBy(() -> LimitedInput.smallText(Path.of("/dev/zero")))
                .hasMessage("larger than 1 MiB");
    }
}
