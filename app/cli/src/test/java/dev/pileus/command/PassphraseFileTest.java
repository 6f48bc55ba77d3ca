package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PassphraseFileTest {
    @Test
    void refusesALineWithoutEnd(@TempDir Path directory) {
        var result =
                InProcessCommand.in(directory)
                        .run(
                                "check",
                                "--connect=unix:" + directory.resolve("gone.socket"),
                                "--passphrase-file=/dev/zero");

        assertThat(result.status()).isEqualTo(3);
        assertThat(result.out()).contains("its first line is longer than 1 MiB");
    }
}
