package dev.pileus.model.backup.pause;

import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.NoDelaySockets;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;
import tools.jackson.databind.node.ObjectNode;

/// Stands in for the power states and the configuration of instances, with faults on request.
public final class PowerServer extends Dispatcher implements AutoCloseable {
    private static final ClientIdentity IDENTITY =
            new ClientCertificates(InstantSource.system(), new SecureRandom()).create("server");

    private final MockWebServer server = new MockWebServer();
    private final Map<String, ObjectNode> instances = new LinkedHashMap<>();
    private final Map<String, Integer> faults = new HashMap<>();
    private final List<String> changes = new ArrayList<>();
    private final Map<String, Integer> timeouts = new HashMap<>();
    private Runnable afterNextRead = () -> {};

    ServerClient start() throws IOException, GeneralSecurityException {
        var tls = SSLContext.getInstance("TLS");
        tls.init(new KeyManager[] {IDENTITY.keyManager()}, null, null);
        server.useHttps(tls.getSocketFactory());
        server.setDispatcher(this);
        server.setServerSocketFactory(new NoDelaySockets());
        server.start(InetAddress.getLoopbackAddress(), 0);
        var endpoints = List.<Endpoint>of(new Endpoint.Https("127.0.0.1", server.getPort()));
        var trust = ServerTrust.renewable(Optional.of(IDENTITY.fingerprint()));
        return ServerClient.open(ClientSettings.https(endpoints, trust, null));
    }

    /// Creates an instance or changes its status.
    synchronized ObjectNode set(String name, int status) {
        return instances
                .computeIfAbsent(name, _ -> Json.mapper().createObjectNode())
                .put("name", name)
                .put("project", "default")
                .put("status_code", status);
    }

    /// Answers a change such as `freeze web` with an error, once. After a 504 it takes effect late.
    synchronized void fail(String change, int status) {
        faults.put(change, status);
    }

    /// Returns the seconds that each change, such as `stop web`, was granted.
    synchronized Map<String, Integer> timeouts() {
        return Map.copyOf(timeouts);
    }

    /// Returns the requested changes, such as `mark web` and `freeze web`.
    synchronized List<String> changes() {
        return List.copyOf(changes);
    }

    @Override
    public synchronized MockResponse dispatch(RecordedRequest request) {
        var path = request.getUrl().pathSegments();
        if (path.size() == 2) {
            return answer(instances.values());
        }
        var name = path.get(2);
        var instance = Objects.requireNonNull(instances.get(name));
        if (request.getMethod().equals("GET")) {
            var answer = answer(instance);
            afterNextRead.run();
            afterNextRead = () -> {};
            return answer;
        }
        var body = Json.mapper().readTree(Objects.requireNonNull(request.getBody()).utf8());
        if (path.size() == 3) {
            changes.add((body.path("config").has(PauseMark.KEY) ? "mark " : "unmark ") + name);
            instance.set("config", body.path("config"));
            return answer(Map.of());
        }
        var action = body.path("action").asString();
        int status =
                switch (action) {
                    case "freeze" -> StatusCode.FROZEN;
                    case "stop" -> StatusCode.STOPPED;
                    default -> StatusCode.RUNNING;
                };
        changes.add(action + " " + name);
        timeouts.put(action + " " + name, body.path("timeout").asInt(0));
        var fault = faults.remove(action + " " + name);
        if (fault == null) {
            set(name, status);
            return answer(Map.of());
        }
        if (fault == 504) {
            afterNextRead = () -> set(name, status);
        }
        return json(fault, Map.of("type", "error", "error", "planted", "error_code", fault));
    }

    private static MockResponse answer(Object metadata) {
        return json(200, Map.of("type", "sync", "status_code", 200, "metadata", metadata));
    }

    private static MockResponse json(int status, Object body) {
        return new MockResponse.Builder()
                .code(status)
                .addHeader("Content-Type", "application/json")
                .body(Json.mapper().writeValueAsString(body))
                .build();
    }

    @Override
    public void close() {
        server.close();
    }
}
