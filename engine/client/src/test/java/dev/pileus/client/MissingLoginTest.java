package dev.pileus.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.login.LoginFile;
import dev.pileus.client.login.LoginSession;
import dev.pileus.client.login.ProviderClient;
import dev.pileus.client.route.SshHost;
import dev.pileus.client.route.SshTunnel;
import dev.pileus.trust.ServerTrust;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingLoginTest {
    @Test
    void isNotReportedAsABrokenTunnel(@TempDir Path home) throws Exception {
        var route =
                ClientRoute.through(
                        new SshTunnel(new SshHost("me", "localhost", 22), List.of("false"), false));
        try (var server = FakeServer.start();
                var client =
                        ServerClient.open(
                                ClientSettings.https(
                                        List.of(server.endpoint()), ServerTrust.nobody(), null),
                                route)) {
            client.authenticate(
                    new LoginSession(
                            new LoginFile(home, "prod"),
                            new ProviderClient((_, direct) -> List.of(direct)),
                            InstantSource.system()));
            assertThatThrownBy(() -> client.server().metrics("", "default"))
                    .extracting("failure")
                    .isInstanceOf(Failure.LoginFailed.class);
        }
    }
}
