package dev.pileus.cloud.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PortProbesTest {
    private static final String LOOPBACK = "127.0.0.1";

    /// An address of its own, so that no other test takes or answers on the port.
    private static final String OWN = "127.36.0.1";

    private final PortProbes probes =
            new PortProbes(port -> new InetSocketAddress(OWN, port), Duration.ofHours(1));

    @AfterEach
    void stop() {
        probes.stop();
    }

    @Test
    void acceptsProbesUntilItIsStopped() throws IOException {
        // reserves the number against listeners on all addresses
        try (var reserved = new ServerSocket(0, 0, InetAddress.ofLiteral(LOOPBACK))) {
            var ports = List.of(reserved.getLocalPort());

            assertThat(probes.listen(ports)).isEmpty();
            assertThat(probes.listen(ports)).isEmpty();
            assertThat(PortProbes.probe(List.of(OWN, "no address"), ports))
                    .isEqualTo(Map.of("no address", ports));

            probes.stop();
            assertThat(PortProbes.probe(List.of(OWN), ports)).isEqualTo(Map.of(OWN, ports));
        }
    }

    @Test
    void namesThePortsOfOtherPrograms() throws IOException {
        try (var other = new ServerSocket(0, 0, InetAddress.ofLiteral(OWN))) {
            var ports = List.of(other.getLocalPort());

            assertThat(probes.listen(ports)).isEqualTo(ports);
        }
    }
}
