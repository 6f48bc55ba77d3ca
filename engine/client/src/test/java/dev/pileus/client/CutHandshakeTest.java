package dev.pileus.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CutHandshakeTest {
    @Test
    void isRepeatedOnce() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            var cuts = threads.submit(() -> List.of(cut(listener), cut(listener)));
            var endpoint = new Endpoint.Https("127.0.0.1", listener.getLocalPort());
            try (var client =
                    ServerClient.open(
                            ClientSettings.https(List.of(endpoint), ServerTrust.nobody(), null))) {
                assertThatThrownBy(client.server()::get)
                        .extracting("failure")
                        .isInstanceOf(Failure.ConnectionLost.class);
            }
            assertThat(cuts.get(30, TimeUnit.SECONDS)).containsOnly(true);
        }
    }

    /// Ends one connection without an answer, and returns whether the client had begun to talk.
    private static boolean cut(ServerSocket listener) throws IOException {
        try (var socket = listener.accept()) {
            socket.shutdownOutput();
            return socket.getInputStream().readAllBytes().length > 0;
        }
    }
}
