package dev.pileus.desktop.connections.wizard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.TrustToken;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectInputsTest {
    private static final String TOKEN =
            new TrustToken(
                            "laptop",
                            "ab".repeat(32),
                            List.of("192.0.2.1:8443"),
                            "secret",
                            TrustToken.NEVER)
                    .encode();

    private final ConnectInputs inputs = new ConnectInputs(InstantSource.system());

    @ParameterizedTest
    @CsvSource({
        "node1, ADDRESS",
        "' https://192.0.2.1:8443 ', ADDRESS",
        "[2001:db8::1]:8443, ADDRESS",
        "ssh://admin@node1, SSH",
        "unix:/srv/a.socket, SOCKET",
        "/srv/a.socket, SOCKET"
    })
    void recognisesEachKindOfAddress(String typed, ConnectInputs.Way way) {
        inputs.enter(typed);
        assertThat(inputs.way.get()).isEqualTo(way);
        assertThat(inputs.nameServer()).isTrue();
    }

    @Test
    void findsATokenAfterTheHeadingOfTheClient() {
        inputs.enter("Client laptop certificate add token:" + TOKEN);
        assertThat(inputs.token.get()).isEqualTo(TOKEN);
        assertThat(inputs.nameServer()).isTrue();
    }

    @Test
    void doesNotTakeATruncatedTokenForAHost() {
        inputs.enter(TOKEN.substring(0, 40));
        assertThat(inputs.way.get()).isEqualTo(ConnectInputs.Way.TOKEN);
        assertThat(inputs.nameServer()).isFalse();
    }
}
