package dev.pileus.runtime.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.instances.power.HostedInstance;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostLogsTest {
    @TempDir Path state;

    @Test
    void theOldestOutputGoesWhenThereIsMuch() throws IOException {
        var logs = new HostLogs(state);
        var guest =
                new HostedInstance(
                        1, 1, "default", "c1", "c1", "/1.0/instances/c1", state, Map.of());
        for (var number = 0; number < HostLogs.LARGEST; number++) {
            var file = Files.createFile(logs.folder(guest).resolve("exec_" + number));
            Files.setLastModifiedTime(file, FileTime.fromMillis(1_000L * (number + 1)));
        }
        assertThat(logs.names(logs.folder(guest)))
                .hasSize(HostLogs.LARGEST - 2)
                .doesNotContain("exec_0", "exec_1")
                .contains("exec_2");
    }

    @Test
    void keepsNoMoreThanTheHostCanBear() throws IOException {
        var logs = new HostLogs(state);
        var guest =
                new HostedInstance(
                        1, 1, "default", "c1", "c1", "/1.0/instances/c1", state, Map.of());
        for (var number = 1; number <= 9; number++) {
            var file = logs.folder(guest).resolve("exec_" + number);
            try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
                sparse.setLength(16 << 20);
            }
            Files.setLastModifiedTime(file, FileTime.fromMillis(1_000L * number));
        }
        assertThat(logs.names(logs.folder(guest)))
                .containsExactly("exec_6", "exec_7", "exec_8", "exec_9");
    }
}
