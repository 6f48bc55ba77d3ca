package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.cluster.Script;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ServerTrust;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityLookupTest {
    private static final String SERVER =
            """
            {"auth": "trusted", "environment": {"certificate_fingerprint": "%s"}}
            """
                    .formatted("a".repeat(64));

    @TempDir private Path directory;
    private Instant now = Instant.EPOCH;

    @Test
    void repeatsAFailedLookupOnlyAfterAMinuteOrOnDemand() throws Exception {
        try (var server =
                        Script.start()
                                .answers("/1.0", SERVER)
                                .refuses("/1.0/certificates", 500, "no leader");
                var connection = open(server)) {
            var first = connection.cluster();
            now = now.plusSeconds(59);
            assertThat(connection.cluster()).isEqualTo(first);
            assertThat(lookups(server)).isEqualTo(1);

            now = now.plusSeconds(1);
            assertThat(connection.cluster()).isEqualTo(first);
            assertThat(lookups(server)).isEqualTo(2);

            assertThat(connection.identifyCluster()).isEqualTo(first);
            assertThat(lookups(server)).isEqualTo(3);
        }
    }

    private static long lookups(Script server) {
        return server.requests().stream().filter(line -> line.contains("certificates")).count();
    }

    private ClusterConnection open(Script server) throws Exception {
        var maker = new ClientCertificates(InstantSource.system(), new SecureRandom());
        var connector =
                new Connector(
                        ConnectionBook.in(directory),
                        () -> new FoundRemotes(List.of(), List.of()),
                        new OwnIdentity(directory, maker, "test"),
                        () -> now);
        var client = server.client();
        List<Endpoint> endpoints = client.endpoints();
        var saved =
                new SavedConnection(
                        "prod", endpoints, Optional.empty(), new IdentityChoice.Own(), "");
        var identity = maker.create("test");
        var trust = ServerTrust.renewable(Optional.of(identity.fingerprint()));
        return new ClusterConnection(
                saved, client, trust, client.server().get(), identity, connector);
    }
}
