package dev.pileus.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.BackupCalls.ExportOptions;
import dev.pileus.client.BackupCalls.ExportProgress;
import dev.pileus.client.exports.ExportSource;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFormatTest {
    @Test
    void asksForTheFormatThatEveryServerImports(@TempDir Path folder) throws Exception {
        try (var server = FakeServer.start();
                var client = server.client()) {
            server.answersError(404, 404, "not found");
            var file = folder.resolve("c1");

            assertThatThrownBy(() ->
                            client.backups()
                                    .export(
                                            ExportSource.instance("default", "c1"),
                                            ExportOptions.DEFAULT,
                                            file,
                                            ExportProgress.NONE))
                    .isInstanceOf(ClientException.class);

            assertThat(Objects.requireNonNull(server.takeRequest().getBody()).utf8())
                    .contains("\"version\":1", "\"instance_only\":false");
        }
    }
}
