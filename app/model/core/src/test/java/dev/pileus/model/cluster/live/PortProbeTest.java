package dev.pileus.model.cluster.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ClientRoute;
import dev.pileus.client.Endpoint;
import dev.pileus.client.FirstContact;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.Timeouts;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortProbeTest {
    private static final Fingerprint CERTIFICATE = new Fingerprint("a".repeat(64));
    private static final Timeouts SHORT =
            new Timeouts(Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofSeconds(4));

    /// @param status the proxy's response; 0 for none
    @ParameterizedTest
    @CsvSource({
        "503, true, ANSWERS",
        "403, true, ANSWERS",
        "503, false, REFUSES",
        "403, false, PROXY_FAILS",
        "0, false, PROXY_SILENT"
    })
    void aMemberIsDownOnlyIfBothWaysSaySo(int status, boolean direct, PortProbe.Result expected)
            throws IOException {
        Endpoint closed;
        try (var proxy = listen()) {
            try (var gone = listen()) {
                closed = Endpoint.parse("127.0.0.1:" + gone.getLocalPort());
            }
            Thread.startVirtualThread(() -> respond(proxy, status));

            var probe =
                    PortProbe.of(
                            ClientRoute.following(
                                    new ProxySettings("127.0.0.1:" + proxy.getLocalPort(), "")),
                            way -> {
                                if (!way.equals(ClientRoute.DIRECT)) {
                                    return contact(Endpoint.parse("member.test"), way);
                                }
                                return direct ? CERTIFICATE : contact(closed, way);
                            },
                            () -> false);

            assertThat(probe.result()).isEqualTo(expected);
            assertThat(probe.answers().isEmpty()).isEqualTo(!direct && status != 503);
        }
    }

    private static Fingerprint contact(Endpoint endpoint, ClientRoute way) {
        return Fingerprint.of(FirstContact.presentedOver(way, endpoint, SHORT));
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    }

    private static void respond(ServerSocket proxy, int status) {
        try (var client = proxy.accept()) {
            if (status != 0) {
                client.getOutputStream()
                        .write(
                                ("HTTP/1.1 " + status + " No\r\nContent-Length: 0\r\n\r\n")
                                        .getBytes(UTF_8));
            }
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException closed) {
            // the test has ended
        }
    }
}
