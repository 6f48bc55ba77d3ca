package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.ClientException;
import dev.pileus.client.ClientRoute;
import dev.pileus.client.Endpoint;
import dev.pileus.client.Failure;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.Timeouts;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.Remote;
import dev.pileus.client.remotes.StockClient;
import dev.pileus.cloud.wire.TlsConnection;
import dev.pileus.model.cluster.live.PortProbe;
import dev.pileus.testkit.Slow;
import dev.pileus.trust.Authority;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ClientIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tokens, authorities and proxies, against a stand-in.
@Timeout(60)
@Slow
class ConnectorReachTest {
    private static final String STORE = "javax.net.ssl.trustStore";
    private static final String NAME = "cluster.test";
    private static final ClientCertificates MAKER =
            new ClientCertificates(InstantSource.system(), new SecureRandom());
    private static final TestAuthority AUTHORITY = new TestAuthority();
    private static final ClientIdentity FIRST = AUTHORITY.issue(NAME);

    @TempDir Path directory;
    private TrustServer server;

    @BeforeEach
    void start() throws Exception {
        server = new TrustServer(FIRST);
    }

    @AfterEach
    void stop() {
        server.close();
        System.clearProperty(STORE);
        System.clearProperty(STORE + "Password");
    }

    @Test
    void aPinRefusesWhatAnAuthorityOfTheSystemIssuedForTheHost() throws Exception {
        installAuthority();
        server.trustEveryClient();
        var connection = pinned(NAME).pinned(MAKER.create(NAME).fingerprint());
        try (var proxy = new TestProxy(server.port())) {
            assertThat(connector(TestProxy.CREDENTIALS + "@" + proxy.address()).open(connection))
                    .isInstanceOf(Opening.CertificateChanged.class);
        }
    }

    @Test
    void aRemoteTrustsTheSystemOnlyIfThatVouchesForItsStoredCertificate() throws Exception {
        installAuthority();
        server.trustEveryClient();

        opened(connector("").open(remote(AUTHORITY.issue(NAME))));
        assertThat(connector("").open(remote(new TestAuthority().issue(NAME))))
                .isInstanceOf(Opening.CertificateChanged.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://", "socks5://"})
    void aChosenProxyCarriesEveryProtocolAndIsNeverBypassed(String scheme) throws Exception {
        server.trustEveryClient();
        try (var proxy = new TestProxy(server.port())) {
            var route = Route.parse(scheme + TestProxy.CREDENTIALS + "@" + proxy.address());
            opened(connector("").via(route).open(pinned(NAME)));
            var tls =
                    TlsConnection.connect(
                            new HostAddress(NAME, 9443),
                            FIRST,
                            route.forClient(ProxySettings.NONE));
            tls.channel().close();
            assertThat(proxy.tunnels()).endsWith(NAME + ":9443");

            var denied = ClientRoute.throughProxy(scheme + "ann:wrong@" + proxy.address());
            assertThat(
                            PortProbe.of(
                                            denied,
                                            "127.0.0.1:" + server.port(),
                                            Timeouts.DEFAULT,
                                            List::of)
                                    .answers())
                    .isEmpty();
        }
    }

    @Test
    void aReplacedCertificateLosesItsAuthority() throws Exception {
        installAuthority();
        var saved = opened(redeem(server.issueToken("")));
        var generated = MAKER.create(NAME);
        assertThat(connector("").open(saved.expecting(generated.chain())))
                .isInstanceOf(Opening.CertificateChanged.class);
        assertThat(saved.expecting(AUTHORITY.issue(NAME).chain()).authority())
                .isEqualTo(saved.authority());

        try (var open = ((Opening.Opened) connector("").openUnanswered(saved)).cluster()) {
            open.expect(Set.of(generated.fingerprint()));
            assertThat(open.replacedBy(generated.chain())).isFalse();

            assertThatThrownBy(() -> open.api().server().get())
                    .isInstanceOfSatisfying(
                            ClientException.class,
                            refused ->
                                    assertThat(refused.failure())
                                            .isInstanceOf(Failure.UntrustedServer.class));
            assertThat(open.withLearnedAddresses())
                    .isEqualTo(saved.pinned(generated.fingerprint()));
        }
    }

    @Test
    void redeemsTheTokenOfAnIdentityAtItsOwnEndpoint() throws IOException {
        var connection = opened(redeem(server.issueToken("Client certificate")));
        assertThat(server.requests()).containsExactly("POST /1.0/auth/identities/tls", "GET /1.0");
        assertThat(connection.pin()).contains(FIRST.fingerprint());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Client certificate"})
    void opensWithAFreshTokenWhenTrustedAlready(String type) throws IOException {
        server.trustEveryClient();
        opened(redeem(server.issueToken(type)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Client certificate"})
    void showsWhyTheServerRefusesAToken(String type) throws IOException {
        var revoked = server.issueToken(type + "old");
        server.issueToken(type);
        assertThat(redeem(revoked))
                .isInstanceOfSatisfying(
                        Opening.SecretRefused.class,
                        refused ->
                                assertThat(refused.words()).isEqualTo("No such token is pending"));
    }

    @Test
    void sendsAPastedTokenWithoutTheTextAroundIt() throws IOException {
        opened(redeem("Client me certificate add token:\n\"" + server.issueToken("") + "\"\n$ "));
    }

    @Test
    void pinsNothingThatAnAuthorityVouchesForAndAcceptsTheRenewal() throws Exception {
        installAuthority();
        var book = ConnectionBook.in(directory);
        book.save(opened(redeem(server.issueToken(""))));
        var saved = ConnectionBook.in(directory).connections().getFirst();
        assertThat(saved.pin()).isEmpty();

        server.present(AUTHORITY.issue(NAME));
        opened(connector("").open(saved));

        server.present(AUTHORITY.issue("other.test"));
        assertThat(connector("").open(saved)).isInstanceOf(Opening.CertificateUnknown.class);
    }

    @Test
    void acceptsTheRenewalOfAPinnedCertificateOnlyFromItsAuthorityAndForItsName() throws Exception {
        server.trustEveryClient();
        var authority =
                new Authority(Optional.of(AUTHORITY.writeTo(directory.resolve("client.ca"))), "");
        var saved =
                opened(
                        connector("")
                                .open(
                                        pinned("127.0.0.1:" + server.port())
                                                .trusting(
                                                        Optional.of(FIRST.fingerprint()),
                                                        authority)));

        server.present(AUTHORITY.issue(NAME));
        opened(connector("").open(saved));

        for (var other :
                List.of(
                        AUTHORITY.issue("other.test"),
                        new TestAuthority().issue(NAME),
                        MAKER.create(NAME))) {
            server.present(other);
            assertThat(connector("").open(saved)).isInstanceOf(Opening.CertificateChanged.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "http://", "https://", "socks5://"})
    void reachesAHostWithAnUnderscoreAndAPathThroughAProxy(String scheme) throws Exception {
        installAuthority();
        server.trustEveryClient();
        try (var proxy =
                scheme.equals("https://")
                        ? new TestProxy(
                                server.port(),
                                TrustServer.context(AUTHORITY.issue("localhost"))
                                        .getServerSocketFactory())
                        : new TestProxy(server.port())) {
            var connector = connector(scheme + TestProxy.CREDENTIALS + "@" + proxy.address());
            opened(connector.open(pinned("https://rack_2.test:443/incus")));
            assertThat(proxy.tunnels()).containsExactly("rack_2.test:443");
            assertThat(server.requests()).containsExactly("GET /incus/1.0");
        }
    }

    @Test
    void keepsTheCredentialsFromAProxyWithTheCertificateOfAnotherName() throws Exception {
        installAuthority();
        try (var proxy =
                new TestProxy(server.port(), TrustServer.context(FIRST).getServerSocketFactory())) {
            var connector = connector("https://" + TestProxy.CREDENTIALS + "@" + proxy.address());
            assertThat(connector.open(pinned("node.test"))).isInstanceOf(Opening.Failed.class);
            assertThat(proxy.tunnels()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://ann:s3cret@",
                "socks5://ann:s3cret@",
                "ftp://ann:s3cret@",
                "ann:s3cret%zz@"
            })
    void blamesTheProxyWithoutShowingItsPassword(String start) throws Exception {
        try (var proxy = new TestProxy(server.port())) {
            var failed =
                    (Opening.Failed) connector(start + proxy.address()).open(pinned("node.test"));
            assertThat(failed.trouble().words())
                    .containsIgnoringCase("proxy")
                    .doesNotContain("s3cret");
        }
    }

    private SavedConnection remote(ClientIdentity stored) {
        var certificate = stored.chain().getFirst();
        return Connector.asConfigured(
                new Remote(
                        "prod",
                        StockClient.INCUS,
                        List.of(Endpoint.parse("127.0.0.1:" + server.port())),
                        "",
                        Remote.Authentication.CERTIFICATE,
                        Optional.of(certificate),
                        Optional.empty(),
                        false,
                        directory,
                        Authority.SYSTEM.naming(certificate, NAME)));
    }

    private Opening redeem(String token) throws IOException {
        return connector("").openWithToken(Connector.connection(token).orElseThrow(), token);
    }

    private Connector connector(String proxy) throws IOException {
        return new Connector(
                ConnectionBook.in(directory),
                () -> new FoundRemotes(List.of(), List.of()),
                new OwnIdentity(directory, MAKER, "test"),
                InstantSource.system(),
                new ProxySettings(proxy, ""));
    }

    private static SavedConnection pinned(String address) {
        var endpoint = Endpoint.parse(address);
        return Directory.fresh(endpoint, List.of(endpoint)).pinned(FIRST.fingerprint());
    }

    /// Closes the cluster, and returns the connection as it would be saved.
    private static SavedConnection opened(Opening opening) {
        assertThat(opening).isInstanceOf(Opening.Opened.class);
        try (var cluster = ((Opening.Opened) opening).cluster()) {
            return cluster.withLearnedAddresses();
        }
    }

    private void installAuthority() throws Exception {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("authority", AUTHORITY.certificate());
        var file = directory.resolve("authorities.p12");
        try (var output = Files.newOutputStream(file)) {
            store.store(output, "password".toCharArray());
        }
        System.setProperty(STORE, file.toString());
        System.setProperty(STORE + "Password", "password");
    }
}
