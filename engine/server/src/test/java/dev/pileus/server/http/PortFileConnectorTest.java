package dev.pileus.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.pileus.base.PortFile;
import dev.pileus.domain.caller.Caller;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortFileConnectorTest {
    private final HttpServer server = new HttpServer();
    private Path path;
    private PortFile file;

    @BeforeEach
    void listen(@TempDir Path folder) throws IOException {
        Routes routes = table -> table.get("/1.0", Access.TRUSTED, _ -> ApiResponse.done());
        server.serve(
                RouteTable.of(List.of(routes)),
                peer ->
                        peer instanceof ConnectionPeer.Local
                                ? Caller.local("")
                                : Caller.stranger(""),
                () -> true);
        path = folder.resolve("unix.socket");
        PortFileConnector.listen(server, HttpServer.http(), path, new SecureRandom());
        file = PortFile.read(path);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void trustsAClientWithTheSecretWhileAnotherIsSilent() throws IOException {
        try (var _ = connect();
                var client = connect()) {
            file.authenticateServer(client);

            assertThat(ask(client)).startsWith("HTTP/1.1 200");
        }
    }

    @Test
    void answersNothingToPlainHttp() throws IOException {
        try (var client = connect()) {
            assertThat(ask(client)).isEmpty();
        }
    }

    @Test
    void refusesTheSecretOfAnotherStart() throws IOException {
        var stale = PortFile.create(file.address().getPort(), new SecureRandom());
        try (var client = connect()) {
            assertThatIOException().isThrownBy(() -> stale.authenticateServer(client));
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void deletesTheFileWhenItStops() throws IOException {
        server.drain();

        assertThat(path).doesNotExist();
    }

    private Socket connect() throws IOException {
        var socket = new Socket(PortFile.HOST, file.address().getPort());
        socket.setSoTimeout(60_000);
        return socket;
    }

    /// Sends a request that is as long as a secret.
    private static String ask(Socket client) throws IOException {
        client.getOutputStream()
                .write(
                        "GET /1.0 HTTP/1.0\r\nHost: abc\r\n\r\n"
                                .getBytes(StandardCharsets.US_ASCII));
        return new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
}
