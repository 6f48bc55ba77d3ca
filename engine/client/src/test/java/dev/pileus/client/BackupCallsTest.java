package dev.pileus.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.BackupCalls.ExportOptions;
import dev.pileus.client.BackupCalls.ExportProgress;
import dev.pileus.client.exports.ExportSource;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import mockwebserver3.MockResponse;
import mockwebserver3.SocketEffect;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupCallsTest {
    private static final String RUNNING =
            "{\"id\": \"1\", \"status\": \"Running\", \"status_code\": 103}";
    private static final String ENDED =
            "{\"id\": \"1\", \"status\": \"Success\", \"status_code\": 200}";

    @TempDir Path folder;

    @Test
    void keepsTheOldFileIfTheDownloadBreaksOff() throws Exception {
        var file = Files.writeString(folder.resolve("c1.tar.gz"), "old");
        try (var server = FakeServer.start();
                var client = server.client()) {
            server.answersSync(RUNNING)
                    .answersSync(ENDED)
                    .answers(
                            new MockResponse.Builder()
                                    .body("x".repeat(1000))
                                    .onResponseBody(new SocketEffect.CloseSocket())
                                    .build())
                    .answersSync(RUNNING)
                    .answersSync(ENDED);

            assertThatThrownBy(() -> export(client, file)).isInstanceOf(ClientException.class);

            assertThat(methods(server)).containsExactly("POST", "GET", "GET", "DELETE", "GET");
        }
        assertThat(file).hasContent("old");
        assertThat(folder.toFile().list()).hasSize(1);
    }

    @Test
    void downloadsNothingIfTheServerHasForgottenTheOperation() throws Exception {
        try (var server = FakeServer.start();
                var client = server.client()) {
            server.answersSync(RUNNING)
                    .answersError(404, 404, "Operation not found")
                    .answersError(404, 404, "not found");

            assertThatThrownBy(() -> export(client, folder.resolve("c1")))
                    .isInstanceOf(ClientException.class);

            assertThat(methods(server)).containsExactly("POST", "GET", "DELETE");
        }
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void asksForNoBackupIfTheFolderIsMissing() throws Exception {
        try (var server = FakeServer.start();
                var client = server.client()) {
            assertThatThrownBy(() -> export(client, folder.resolve("missing/c1")))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("no such file or folder");

            assertThat(server.requests()).isZero();
        }
    }

    private static void export(ServerApi api, Path file) {
        api.backups()
                .export(
                        ExportSource.instance("default", "c1"),
                        ExportOptions.DEFAULT,
                        file,
                        ExportProgress.NONE);
    }

    private static List<String> methods(FakeServer server) throws InterruptedException {
        var methods = new ArrayList<String>();
        while (methods.size() < server.requests()) {
            methods.add(server.takeRequest().getMethod());
        }
        return methods;
    }
}
