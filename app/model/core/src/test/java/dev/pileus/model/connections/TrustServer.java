package dev.pileus.model.connections;

import dev.pileus.api.TrustToken;
import dev.pileus.trust.ClientIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;

/// Stands in for a server up to the point at which it trusts a client. Answers tokens with the
/// statuses of LXD 5.21 and 6.
final class TrustServer implements AutoCloseable {
    private final MockWebServer server = new MockWebServer();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile ClientIdentity identity;
    private volatile String issued = "none";
    private volatile boolean ofIdentity;
    private volatile boolean trusted;

    TrustServer(ClientIdentity identity) throws IOException, GeneralSecurityException {
        this.identity = identity;
        present(identity);
        server.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request) {
                        return answer(request);
                    }
                });
        server.start(InetAddress.getLoopbackAddress(), 0);
    }

    static SSLContext context(ClientIdentity identity) throws GeneralSecurityException {
        var context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {identity.keyManager()}, null, null);
        return context;
    }

    void present(ClientIdentity other) throws GeneralSecurityException {
        identity = other;
        server.useHttps(context(other).getSocketFactory());
    }

    void trustEveryClient() {
        trusted = true;
    }

    /// @param type empty for a token of the trust store
    String issueToken(String type) {
        ofIdentity = !type.isEmpty();
        var addresses = List.of("127.0.0.1:" + port());
        issued =
                new TrustToken(
                                "me",
                                identity.fingerprint().hex(),
                                addresses,
                                "s",
                                TrustToken.NEVER,
                                type)
                        .encode();
        return issued;
    }

    int port() {
        return server.getPort();
    }

    /// Returns method and path of each request.
    List<String> requests() {
        return requests;
    }

    private MockResponse answer(RecordedRequest request) {
        var line = request.getMethod() + " " + request.getUrl().encodedPath();
        requests.add(line);
        if (request.getMethod().equals("GET")) {
            return sync(
                    "{\"auth\":\"%s\",\"api_extensions\":[\"explicit_trust_token\"]}"
                            .formatted(trusted ? "trusted" : "untrusted"));
        }
        boolean matches =
                Objects.requireNonNull(request.getBody())
                        .utf8()
                        .contains("\"trust_token\":\"" + issued + "\"");
        if (ofIdentity && !line.endsWith("/1.0/auth/identities/tls")) {
            return error(400, "This token belongs to an identity");
        }
        if (!matches) {
            return error(ofIdentity ? 500 : 400, "No such token is pending");
        }
        if (trusted) {
            return error(409, "Trusted already");
        }
        trusted = true;
        return sync("{}");
    }

    @Override
    public void close() {
        server.close();
    }

    static MockResponse sync(String metadata) {
        return new MockResponse.Builder()
                .body("{\"type\":\"sync\",\"metadata\":" + metadata + "}")
                .build();
    }

    static MockResponse error(int status, String text) {
        var body =
                "{\"type\":\"error\",\"error_code\":%d,\"error\":\"%s\"}".formatted(status, text);
        return new MockResponse.Builder().code(status).body(body).build();
    }
}
