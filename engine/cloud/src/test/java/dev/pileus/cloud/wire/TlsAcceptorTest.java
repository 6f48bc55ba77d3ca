package dev.pileus.cloud.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.client.HostAddress;
import dev.pileus.cloud.CloudException;
import dev.pileus.testkit.FreePorts;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ClientIdentity;
import java.io.IOException;
import java.net.Socket;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class TlsAcceptorTest {
    private static final ClientCertificates CERTIFICATES =
            new ClientCertificates(InstantSource.system(), new SecureRandom());
    private static final ClientIdentity SERVER = CERTIFICATES.create("server");
    private static final ClientIdentity CLIENT = CERTIFICATES.create("client");

    private final HostAddress address = new HostAddress("127.0.0.1", FreePorts.free());
    private final TlsAcceptor acceptor = TlsAcceptor.bind(address.host(), address.port(), SERVER);

    TlsAcceptorTest() {
        acceptor.start(connection -> {
            connection.channel().write(connection.peer().hex());
            return Optional.empty();
        });
    }

    @AfterEach
    void close() {
        acceptor.close();
    }

    @Test
    void eachSideLearnsTheFingerprintOfTheOther() throws IOException {
        var connection = TlsConnection.connect(address, CLIENT);
        try (var channel = connection.channel()) {
            assertThat(connection.peer()).isEqualTo(SERVER.fingerprint());
            assertThat(channel.read(String.class)).isEqualTo(CLIENT.fingerprint().hex());
        }
    }

    @Test
    void limitsTheOpenHandshakesOfOneAddress() throws IOException {
        var idle = new ArrayList<Socket>();
        try {
            while (idle.size() < TlsAcceptor.HANDSHAKES_PER_ADDRESS) {
                idle.add(new Socket(address.ip().orElseThrow(), address.port()));
            }
            assertThatThrownBy(this::greeting).isInstanceOf(IOException.class);
        } finally {
            for (var socket : idle) {
                socket.close();
            }
        }
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(this::greeting, CLIENT.fingerprint().hex()::equals);
    }

    @Test
    void namesAPortThatIsTaken() {
        assertThatThrownBy(() -> TlsAcceptor.bind(address.host(), address.port(), SERVER))
                .isInstanceOf(CloudException.class)
                .hasMessageStartingWith("Cannot listen on port " + address.port());
    }

    private String greeting() throws IOException {
        try (var channel = TlsConnection.connect(address, CLIENT).channel()) {
            return channel.read(String.class);
        }
    }
}
