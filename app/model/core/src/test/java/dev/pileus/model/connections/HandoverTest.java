package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Sends no request.
class HandoverTest {
    @TempDir Path home;

    @ParameterizedTest
    @CsvSource({
        "https://cluster.invalid:8443, direct",
        "https://cluster.invalid:8443, ssh://admin@bastion.invalid:2222",
        "https://cluster.invalid:8443, socks5://user:secret@proxy.invalid:1080",
        "ssh://root@member.invalid, environment"
    })
    void keepsTheAddressTheRouteAndTheKey(String address, String route) throws IOException {
        var time = InstantSource.system();
        var own = new OwnIdentity(home, new ClientCertificates(time, new SecureRandom()), "me");
        var connector =
                new Connector(
                        ConnectionBook.in(home),
                        () -> new FoundRemotes(List.of(), List.of()),
                        own,
                        time);
        var endpoint = Endpoint.parse(address);
        var opening =
                connector
                        .via(Route.parse(route))
                        .openUnanswered(Directory.fresh(endpoint, List.of(endpoint)));
        try (var parent = ((Opening.Opened) opening).cluster();
                var child = ClusterConnection.takeOver(parent.handover())) {
            assertThat(parent.handover()).doesNotContain("\n");
            assertThat(child.endpoints()).containsExactly(endpoint);
            assertThat(Route.beside(child.route())).isEqualTo(Route.beside(parent.api().route()));
            if (endpoint instanceof Endpoint.Https) {
                assertThat(child.certificate()).hasValue(own.get().fingerprint());
            }
        }
    }
}
