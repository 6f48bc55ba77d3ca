package dev.pileus.model.connections;

import dev.pileus.client.Endpoint;
import dev.pileus.testkit.StandInProvider;
import dev.pileus.trust.ClientIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;

/// Stands in for the authentication of Incus, or of LXD 6.9 with its user agent check and sessions.
final class SignOnServer extends Dispatcher {
    final List<String> sessions = new CopyOnWriteArrayList<>();
    final List<String> served = new CopyOnWriteArrayList<>();
    volatile boolean lxd;
    volatile boolean rejectsAll;
    volatile boolean rejectsProbes;
    volatile String agent = "";
    volatile Runnable afterMemberList = () -> {};
    private final MockWebServer server = new MockWebServer();
    private final StandInProvider provider;

    SignOnServer(StandInProvider provider) {
        this.provider = provider;
    }

    SavedConnection start(ClientIdentity identity) throws IOException, GeneralSecurityException {
        server.useHttps(TrustServer.context(identity).getSocketFactory());
        server.setDispatcher(this);
        server.start(InetAddress.getLoopbackAddress(), 0);
        var endpoint = new Endpoint.Https("127.0.0.1", server.getPort());
        return Directory.fresh(endpoint, List.of(endpoint)).pinned(identity.fingerprint());
    }

    @Override
    public MockResponse dispatch(RecordedRequest request) {
        return authenticate(request).build();
    }

    private MockResponse.Builder authenticate(RecordedRequest request) {
        var cookie = request.getHeaders().get("Cookie");
        var bearer = request.getHeaders().get("Authorization");
        agent = String.valueOf(request.getHeaders().get("User-Agent"));
        if (cookie != null) {
            return sessions.contains(cookie)
                    ? serve(request)
                    : error(403, "Session token invalid")
                            .addHeader("Set-Cookie", "session=; Max-Age=0");
        }
        if (bearer == null) {
            return sync("{\"auth\":\"untrusted\",\"auth_methods\":[\"tls\",\"oidc\"]}");
        }
        if (lxd
                && bearer.startsWith("Bearer ")
                && !agent.matches("LXD [\\d.]+ \\(.+; .+\\) \\(cookiejar\\)")) {
            return error(400, "The agent keeps no cookies");
        }
        boolean probe = request.getUrl().queryParameter("target") != null;
        if (rejectsAll || (rejectsProbes && probe) || !provider.accepts(bearer)) {
            var refusal = error(401, "Cannot verify " + bearer);
            provider.incusHeaders()
                    .forEach((name, value) ->
                            refusal.addHeader(lxd ? name.replace("Incus", "LXD") : name, value));
            return lxd ? refusal.addHeader("X-LXD-OIDC-scopes", "[\"openid\",\"email\"]") : refusal;
        }
        if (!lxd) {
            return serve(request);
        }
        sessions.add("session=" + UUID.randomUUID());
        return serve(request).addHeader("Set-Cookie", sessions.getLast() + "; Path=/; Secure");
    }

    private MockResponse.Builder serve(RecordedRequest request) {
        var path = request.getUrl().encodedPath();
        served.add(request.getMethod() + " " + path);
        if (path.equals("/1.0/cluster/members")) {
            afterMemberList.run();
            return sync(
                    "[{\"server_name\":\"m1\",\"status\":\"Online\",\"url\":\"https://127.0.0.1:%d\",\"roles\":[\"database-leader\"]}]"
                            .formatted(server.getPort()));
        }
        return sync("{\"auth\":\"trusted\"}");
    }

    void stop() {
        server.close();
    }

    private static MockResponse.Builder sync(String metadata) {
        return TrustServer.sync(metadata).newBuilder();
    }

    private static MockResponse.Builder error(int status, String text) {
        return TrustServer.error(status, text).newBuilder();
    }
}
