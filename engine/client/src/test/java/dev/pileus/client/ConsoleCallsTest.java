package dev.pileus.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.testkit.Slow;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import mockwebserver3.MockResponse;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import okio.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ConsoleCallsTest {
    private static final String OPERATION =
            """
            {"type": "async", "metadata": {"id": "7", "metadata": {"fds": {"0": "a", "control": "b"}}}}
            """;

    /// Sends more than the 16 MiB at which OkHttp gives up on a slow peer.
    @Test
    void streamsBothWaysUntilTheSessionIsClosed() throws Exception {
        var piece = new byte[1 << 15];
        new Random(1).nextBytes(piece);
        try (var server = FakeServer.start();
                var client = server.client()) {
            var received = new Semaphore(0);
            server.answers(202, OPERATION)
                    .answers(peer(piece, new Semaphore(0)), peer(piece, received));
            var session = client.instances().console("default", "vm").vga(false);
            var channel = session.open();
            for (int i = 0; i < 600; i++) {
                channel.output().write(piece);
            }
            received.acquire(600 * piece.length);
            assertThat(channel.input().readNBytes(piece.length)).isEqualTo(piece);

            session.close();
            assertThat(channel.input().read()).isEqualTo(-1);
            assertThatThrownBy(() -> channel.output().write(1)).isInstanceOf(IOException.class);
        }
    }

    @Test
    @Slow
    void endsAnIdleChannelWhosePingsStayUnanswered() throws Exception {
        var thaw = new Semaphore(0);
        var frozen =
                new WebSocketListener() {
                    @Override
                    public void onOpen(WebSocket socket, Response response) {
                        thaw.acquireUninterruptibly();
                        socket.close(1000, null);
                    }
                };
        var brief =
                new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(2), Duration.ofMinutes(5));
        try (var server = FakeServer.start();
                var client = server.client()) {
            server.answers(202, OPERATION)
                    .answers(
                            peer(new byte[1], new Semaphore(0)),
                            new MockResponse.Builder().webSocketUpgrade(frozen).build());
            try (var session =
                    client.within(brief).instances().console("default", "vm").vga(false)) {
                assertThat(session.open().input().read()).isEqualTo(-1);
            } finally {
                thaw.release();
            }
        }
    }

    @Test
    void freesTheConsoleIfItsWebsocketIsRefused() throws Exception {
        try (var server = FakeServer.start();
                var client = server.client()) {
            server.answers(202, OPERATION)
                    .answersError(403, 403, "Requestor mismatch")
                    .answersSync("{}");

            assertThatThrownBy(() -> client.instances().console("default", "vm").vga(false))
                    .hasMessageContaining("Requestor mismatch")
                    .hasMessageNotContaining("secret");
            assertThat(List.of(server.takeRequest(), server.takeRequest(), server.takeRequest()))
                    .map(request -> request.getMethod() + " " + request.getTarget())
                    .endsWith(
                            "GET /1.0/operations/7/websocket?secret=b", "DELETE /1.0/operations/7");
        }
    }

    private static MockResponse peer(byte[] greeting, Semaphore received) {
        var listener =
                new WebSocketListener() {
                    @Override
                    public void onOpen(WebSocket socket, Response response) {
                        socket.send(ByteString.of(greeting));
                    }

                    @Override
                    public void onMessage(WebSocket socket, ByteString bytes) {
                        received.release(bytes.size());
                    }

                    @Override
                    public void onClosing(WebSocket socket, int code, String reason) {
                        socket.close(code, null);
                    }
                };
        return new MockResponse.Builder().webSocketUpgrade(listener).build();
    }
}
