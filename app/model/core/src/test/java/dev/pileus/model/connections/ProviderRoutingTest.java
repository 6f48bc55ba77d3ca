package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.Endpoint;
import dev.pileus.client.ProxySettings;
import dev.pileus.client.login.LoginChallenge;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.trust.ClientCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.SocketEffect;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A provider with HTTPS whose name only the proxies resolve.
@Timeout(60)
class ProviderRoutingTest {
    private static final String STORE = "javax.net.ssl.trustStore";
    private static final String METADATA =
            """
            {"issuer": "https://provider.test",
             "device_authorization_endpoint": "https://provider.test/device"}\
            """;
    private static final String CODES =
            """
            {"device_code": "secret", "user_code": "CODE",
             "verification_uri": "https://provider.test/verify"}\
            """;

    @TempDir Path home;
    private final MockWebServer provider = new MockWebServer();
    private TestProxy chosen;
    private TestProxy usual;

    @BeforeEach
    void start() throws Exception {
        var authority = new TestAuthority();
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("authority", authority.certificate());
        var file = home.resolve("authorities.p12");
        try (var output = Files.newOutputStream(file)) {
            store.store(output, "password".toCharArray());
        }
        System.setProperty(STORE, file.toString());
        System.setProperty(STORE + "Password", "password");
        provider.useHttps(TrustServer.context(authority.issue("provider.test")).getSocketFactory());
        provider.setProtocolNegotiationEnabled(false);
        provider.start(InetAddress.getLoopbackAddress(), 0);
        provider.enqueue(new MockResponse.Builder().body(METADATA).build());
        chosen = new TestProxy(provider.getPort());
        usual = new TestProxy(provider.getPort());
    }

    @AfterEach
    void stop() throws IOException {
        System.clearProperty(STORE);
        System.clearProperty(STORE + "Password");
        chosen.close();
        usual.close();
        provider.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://", "socks5://"})
    void takesTheSavedProxy(String scheme) throws IOException {
        provider.enqueue(new MockResponse.Builder().body(CODES).build());

        assertThat(codeVia(scheme + TestProxy.CREDENTIALS)).isEqualTo("CODE");
        assertThat(chosen.tunnels()).containsOnly("provider.test:443");
        assertThat(usual.tunnels()).isEmpty();
    }

    @Test
    void followsTheEnvironmentIfTheSavedProxyRefuses() throws IOException {
        provider.enqueue(new MockResponse.Builder().body(CODES).build());

        assertThat(codeVia("http://ann:wrong")).isEqualTo("CODE");
        assertThat(usual.tunnels()).hasSize(2);
    }

    @Test
    void doesNotRepeatWhatTheProviderMayHaveReceived() {
        provider.enqueue(
                new MockResponse.Builder()
                        .onResponseStart(SocketEffect.ShutdownConnection.INSTANCE)
                        .build());

        assertThatThrownBy(() -> codeVia("http://" + TestProxy.CREDENTIALS))
                .hasMessageContaining("unavailable");
        assertThat(usual.tunnels()).isEmpty();
    }

    @Test
    void showsAProxyNoPlainHttp() {
        var direct = new OkHttpClient();
        var routing =
                new ProviderRouting(
                        new Route.Proxy(chosen.address()), new ProxySettings(usual.address(), ""));

        assertThat(List.of("localhost", "127.0.0.1", "[::1]"))
                .allSatisfy(host ->
                        assertThat(routing.to(HttpUrl.get("http://" + host), direct))
                                .containsExactly(direct));
    }

    private String codeVia(String proxyLogin) throws IOException {
        var endpoint = Endpoint.parse("cluster.test");
        var connection = Directory.fresh(endpoint, List.of(endpoint));
        var book = ConnectionBook.in(home);
        book.save(connection);
        book.route(connection.name(), Route.parse(proxyLogin + "@" + chosen.address()));
        var time = InstantSource.system();
        var connector =
                new Connector(
                        book,
                        () -> new FoundRemotes(List.of(), List.of()),
                        new OwnIdentity(
                                home, new ClientCertificates(time, new SecureRandom()), "me"),
                        time,
                        new ProxySettings(TestProxy.CREDENTIALS + "@" + usual.address(), ""));
        var challenge = new LoginChallenge("https://provider.test", "incus", "", "openid", false);
        return connector.logins().session(connection).begin(challenge).code();
    }
}
