package dev.pileus.model.cluster;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerClient;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import mockwebserver3.SocketEffect;
import okio.Buffer;

/// A server whose answers to each path are given beforehand: real ones cannot be made to lose an
/// answer at the right moment.
public final class Script implements AutoCloseable {
    private static final char[] NO_PASSWORD = {};
    private static final ClientIdentity IDENTITY =
            new ClientCertificates(InstantSource.system(), new SecureRandom()).create("script");

    private final MockWebServer server = new MockWebServer();
    private final Map<String, Deque<MockResponse>> responses = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    public static Script start() throws GeneralSecurityException, IOException {
        var script = new Script();
        script.server.setDispatcher(script.new Prompter());
        script.server.setServerSocketFactory(new NoDelaySockets());
        script.server.useHttps(context().getSocketFactory());
        script.server.start(InetAddress.getLoopbackAddress(), 0);
        return script;
    }

    private static SSLContext context() throws GeneralSecurityException, IOException {
        // PKCS12 would derive a key from the password, which is slow on purpose.
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        var chain = IDENTITY.chain().toArray(X509Certificate[]::new);
        store.setKeyEntry("server", IDENTITY.key(), NO_PASSWORD, chain);
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, NO_PASSWORD);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    public ServerClient client() {
        var endpoint = new Endpoint.Https("127.0.0.1", server.getPort());
        var trust = ServerTrust.pinned(IDENTITY.fingerprint());
        return ServerClient.open(ClientSettings.https(List.of(endpoint), trust, IDENTITY));
    }

    /// Takes requests for the path and breaks the connection, so many times.
    public Script losesAnswers(String path, int times) {
        for (int i = 0; i < times; i++) {
            then(
                    path,
                    new MockResponse.Builder()
                            .onResponseStart(new SocketEffect.CloseSocket())
                            .build());
        }
        return this;
    }

    /// Drops the responses for a path, so that others can follow at once.
    public Script forgets(String path) {
        responses.remove(path);
        return this;
    }

    public Script begins(String path, String operation) {
        return says(path, "async", operation);
    }

    public Script answers(String path, String metadata) {
        return says(path, "sync", metadata);
    }

    /// Lets a plan record its work in a cluster that has no other.
    public Script acceptsWork() {
        return answers("POST /1.0/profiles", "{}").answers("GET /1.0/profiles", "[]");
    }

    /// Answers with a file.
    public Script sends(String path, byte[] content) {
        return then(
                path,
                new MockResponse.Builder()
                        .setHeader("Content-Type", "application/octet-stream")
                        .body(new Buffer().write(content))
                        .build());
    }

    public Script refuses(String path, int status, String error) {
        var body =
                "{\"type\":\"error\",\"error_code\":%d,\"error\":\"%s\"}".formatted(status, error);
        return then(path, new MockResponse.Builder().code(status).body(body).build());
    }

    /// Returns the requests so far as `METHOD PATH@TARGET BODY`. A response for `METHOD
    /// PATH@TARGET` comes before one for the path alone.
    public List<String> requests() {
        return List.copyOf(requests);
    }

    private Script says(String path, String type, String metadata) {
        return then(
                path,
                new MockResponse.Builder()
                        .body("{\"type\":\"" + type + "\",\"metadata\":" + metadata + "}")
                        .build());
    }

    private Script then(String path, MockResponse response) {
        responses.computeIfAbsent(path, _ -> new ConcurrentLinkedDeque<>()).add(response);
        return this;
    }

    /// The last response for a path is given again and again. In a path, `export-ID` stands for the
    /// random name of a backup.
    private final class Prompter extends Dispatcher {
        @Override
        public MockResponse dispatch(RecordedRequest request) {
            var path = request.getUrl().encodedPath();
            var target = request.getUrl().queryParameter("target");
            var exact = request.getMethod() + " " + path + (target == null ? "" : "@" + target);
            var body = request.getBody();
            requests.add((exact + " " + (body == null ? "" : body.utf8())).strip());
            var key = responses.containsKey(exact) ? exact : path;
            var queue =
                    responses.getOrDefault(
                            key,
                            responses.get(path.replaceAll("export-[0-9a-f-]{36}", "export-ID")));
            if (queue == null) {
                return new MockResponse.Builder().code(404).build();
            }
            return queue.size() > 1 ? queue.remove() : queue.element();
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
