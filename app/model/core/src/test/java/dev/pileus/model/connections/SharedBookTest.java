package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ClientIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A console with an open connection keeps what a second console has changed in the book.
class SharedBookTest {
    private static final ClientCertificates MAKER =
            new ClientCertificates(InstantSource.system(), new SecureRandom());
    private static final ClientIdentity OLD = MAKER.create("old");
    private static final ClientIdentity NEW = MAKER.create("new");
    private static final ConnectionMark GUARDED = new ConnectionMark(Purpose.PRODUCTION, true);

    private final Path directory;
    private final TrustServer server;
    private final SavedConnection prod;
    private final ConnectionBook mine;
    private final ConnectionBook theirs;
    private final ClusterConnection open;

    SharedBookTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        server = new TrustServer(OLD);
        server.trustEveryClient();
        prod =
                new SavedConnection(
                        "prod",
                        List.of(Endpoint.parse("127.0.0.1:" + server.port())),
                        Optional.of(OLD.fingerprint()),
                        new IdentityChoice.Own(),
                        "");
        mine = ConnectionBook.in(directory);
        mine.save(prod);
        theirs = ConnectionBook.in(directory);
        var connector =
                new Connector(
                        mine,
                        () -> new FoundRemotes(List.of(), List.of()),
                        new OwnIdentity(directory, MAKER, "test"),
                        InstantSource.system(),
                        new ProxySettings("", ""));
        open = ((Opening.Opened) connector.open(prod)).cluster();
    }

    @AfterEach
    void close() {
        open.close();
        server.close();
    }

    @Test
    void aNewCertificateKeepsAMark() throws IOException {
        theirs.mark("prod", GUARDED);
        mine.expect(OLD.fingerprint(), NEW.chain(), open);
        assertThat(saved()).containsExactly(prod.marked(GUARDED).pinned(NEW.fingerprint()));
    }

    @Test
    void aNewCertificateFollowsARename() throws IOException {
        theirs.rename("prod", "live");
        mine.expect(OLD.fingerprint(), NEW.chain(), open);
        assertThat(saved()).containsExactly(prod.renamed("live").pinned(NEW.fingerprint()));
    }

    @Test
    void aNewCertificateRestoresNoRemovedConnection() throws IOException {
        theirs.remove("prod");
        mine.expect(OLD.fingerprint(), NEW.chain(), open);
        assertThat(saved()).isEmpty();
    }

    @Test
    void rememberingKeepsAMarkAndAppliesIt() throws IOException {
        theirs.mark("prod", GUARDED);
        mine.remember(open);
        assertThat(saved()).containsExactly(prod.marked(GUARDED));
        assertThat(open.mark()).isEqualTo(GUARDED);
    }

    @Test
    void rememberingAvoidsANameThatAnotherClusterHasTaken() throws IOException {
        var other = prod.at(List.of(Endpoint.parse("other.test:8443")));
        theirs.save(other);
        mine.remember(open);
        assertThat(saved()).containsExactly(other, prod.renamed("prod-2"));
    }

    @Test
    void findsANameGivenAfterOpeningUnlessAnotherClusterHasIt() throws IOException {
        mine.rename("prod", "live");
        mine.save(prod.renamed("other").at(List.of(Endpoint.parse("other.test:8443"))));
        var names = new ConnectionNames(mine);

        assertThat(names.current(open, "live")).isEqualTo("live");
        assertThat(names.current(open, "other")).isEqualTo("prod");
    }

    private List<SavedConnection> saved() throws IOException {
        return ConnectionBook.in(directory).connections();
    }
}
