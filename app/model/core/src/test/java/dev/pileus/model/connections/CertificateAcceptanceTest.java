package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.trust.Authority;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opens no connection.
class CertificateAcceptanceTest {
    private static final Fingerprint OLD = new Fingerprint("a".repeat(64));
    private static final Fingerprint NEW = new Fingerprint("b".repeat(64));
    private static final SavedConnection PROD = connection("prod", "127.0.0.1:1", OLD);

    @TempDir private Path directory;
    private ConnectionBook book;
    private Connector connector;

    @BeforeEach
    void saveProd() throws IOException {
        book = ConnectionBook.in(directory);
        book.save(PROD);
        var time = InstantSource.system();
        connector =
                new Connector(
                        book,
                        () -> new FoundRemotes(List.of(), List.of()),
                        new OwnIdentity(
                                directory,
                                new ClientCertificates(time, new SecureRandom()),
                                "test"),
                        time,
                        new ProxySettings("", ""));
    }

    @Test
    void changesOnlyThePinsOfThatCluster() throws IOException {
        var guarded =
                PROD.renamed("guarded")
                        .marked(new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, true));
        var clone = connection("clone", "127.0.0.1:2", OLD);
        var former = connection("former", "127.0.0.1:1", new Fingerprint("c".repeat(64)));
        for (var other : List.of(guarded, clone, former)) {
            ConnectionBook.in(directory).save(other);
        }

        var accepted = new CertificateAcceptance(book, connector).accept(PROD, NEW);

        assertThat(accepted).isEqualTo(PROD.pinned(NEW));
        assertThat(ConnectionBook.in(directory).connections())
                .containsExactly(PROD.pinned(NEW), guarded.pinned(NEW), clone, former);
    }

    @Test
    void leavesTheClusterWithTheSameAddressOnAnotherRoute() throws IOException {
        var routed = connector.via(Route.parse("socks5://127.0.0.1:3"));

        new CertificateAcceptance(book, routed).accept(PROD, NEW);

        assertThat(book.connections()).containsExactly(PROD);
    }

    @Test
    void dropsTheAuthorityThatHasNotIssuedTheCertificate() throws IOException {
        var certified = PROD.trusting(PROD.pin(), new Authority(Optional.empty(), "prod.test"));
        book.save(certified);

        new CertificateAcceptance(book, connector).accept(certified, NEW);

        assertThat(book.connections()).containsExactly(PROD.pinned(NEW));
    }

    private static SavedConnection connection(String name, String address, Fingerprint pin) {
        return new SavedConnection(
                name,
                List.of(Endpoint.parse(address)),
                Optional.of(pin),
                new IdentityChoice.Own(),
                "");
    }
}
