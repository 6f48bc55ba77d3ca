package dev.pileus.model.cluster;

import dev.pileus.api.Json;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import mockwebserver3.Dispatcher;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import mockwebserver3.RecordedRequest;

/// Answers on the loopback address as LXD 5.21.7 and 6.9 do, where they differ from the
/// distribution's LXD. It has the projects `default`, `blue` (with its own images, profiles and
/// volumes) and `green` (with nothing of its own), and one entity of each kind in each project that
/// can own one.
public final class LxdStandIn implements AutoCloseable {
    private static final ClientIdentity IDENTITY =
            new ClientCertificates(InstantSource.system(), new SecureRandom()).create("lxd");
    private static final String VOLUMES = "storage-pools/local/volumes/custom";
    private static final Map<String, String> FEATURES =
            Map.of(
                    "images",
                    "features.images",
                    "profiles",
                    "features.profiles",
                    "networks",
                    "features.networks",
                    VOLUMES,
                    "features.storage.volumes");
    private static final Map<String, String> OF_BLUE =
            Map.of(
                    "features.images",
                    "true",
                    "features.profiles",
                    "yes",
                    "features.storage.volumes",
                    "1");

    public enum Release {
        LXD_5_21,
        LXD_6_9
    }

    private final MockWebServer server = new MockWebServer();
    private final Release release;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<String, MockResponse> fixed = new ConcurrentHashMap<>();
    private volatile List<String> allowed = List.of("default", "blue", "green");
    private volatile boolean restricted;

    public LxdStandIn(Release release) throws IOException, GeneralSecurityException {
        this.release = release;
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "server",
                IDENTITY.key(),
                new char[0],
                IDENTITY.chain().toArray(X509Certificate[]::new));
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        server.useHttps(context.getSocketFactory());
        server.setDispatcher(
                new Dispatcher() {
                    @Override
                    public MockResponse dispatch(RecordedRequest request) {
                        return respond(request);
                    }
                });
        server.setServerSocketFactory(new NoDelaySockets());
        server.start(InetAddress.getLoopbackAddress(), 0);
    }

    /// Treats the client's certificate as restricted to these projects.
    void restrictTo(String... projects) {
        allowed = List.of(projects);
        restricted = true;
    }

    /// Sets the metadata that a path answers with.
    public void answer(String path, Object metadata) {
        fixed.put(path, sync(metadata));
    }

    public void fail(String path, int status, String text) {
        fixed.put(path, error(status, text));
    }

    long requestsTo(String path) {
        return requests.stream().filter(path::equals).count();
    }

    public ServerClient client() {
        var endpoint = Endpoint.parse("https://127.0.0.1:" + server.getPort());
        return ServerClient.open(
                ClientSettings.https(
                        List.of(endpoint), ServerTrust.pinned(IDENTITY.fingerprint()), null));
    }

    private MockResponse respond(RecordedRequest request) {
        var url = request.getUrl();
        var path = url.encodedPath();
        requests.add(path);
        var prepared = fixed.get(path);
        if (prepared != null) {
            return prepared;
        }
        if (path.startsWith("/internal/")) {
            return error(403, "Forbidden");
        }
        var collection = path.replaceFirst("^/1\\.0/?", "");
        return switch (collection) {
            case "" ->
                    sync(
                            Map.of(
                                    "api_version",
                                    "1.0",
                                    "auth",
                                    "trusted",
                                    "api_extensions",
                                    extensions(),
                                    "environment",
                                    Map.of("server", "lxd")));
            case "projects" ->
                    sync(
                            allowed.stream()
                                    .map(name -> Map.of("name", name, "config", features(name)))
                                    .toList());
            case "instances", "images", "profiles", "networks", VOLUMES ->
                    url.queryParameter("all-projects") != null
                            ? ofAllProjects(collection)
                            : ofProject(
                                    collection,
                                    Objects.requireNonNullElse(
                                            url.queryParameter("project"), "default"));
            default -> error(404, "Not Found");
        };
    }

    private List<String> extensions() {
        var names =
                new ArrayList<>(
                        List.of(
                                "event_hub",
                                "access_management",
                                "explicit_trust_token",
                                "images_all_projects",
                                "profiles_all_projects",
                                "networks_all_projects",
                                "storage_volumes_all_projects"));
        if (release == Release.LXD_6_9) {
            names.addAll(
                    List.of(
                            "auth_bearer_devlxd",
                            "operation_metadata_entity_url",
                            "clustering_control_plane"));
        }
        return names;
    }

    private static Map<String, String> features(String project) {
        return project.equals("blue") ? OF_BLUE : Map.of();
    }

    private MockResponse ofAllProjects(String collection) {
        if (restricted) {
            return error(403, "Certificate is restricted");
        }
        return sync(
                allowed.stream().map(project -> entity(collection, project)).distinct().toList());
    }

    private MockResponse ofProject(String collection, String project) {
        if (allowed.contains(project)) {
            return sync(List.of(entity(collection, project)));
        }
        // Lists the public images of another project, of which there are none.
        return collection.equals("images")
                ? sync(List.of())
                : error(403, "Certificate is restricted");
    }

    /// Returns the entity that a project sees, which is named after the project that owns it.
    private static Map<String, Object> entity(String collection, String project) {
        var feature = FEATURES.get(collection);
        var owner = feature == null || features(project).containsKey(feature) ? project : "default";
        return Map.of(
                "name",
                "of-" + owner,
                "fingerprint",
                "of-" + owner,
                "project",
                owner,
                "managed",
                true,
                "type",
                "custom");
    }

    private static MockResponse sync(Object metadata) {
        return response(200, Map.of("type", "sync", "status_code", 200, "metadata", metadata));
    }

    private static MockResponse error(int status, String text) {
        return response(status, Map.of("type", "error", "error_code", status, "error", text));
    }

    private static MockResponse response(int status, Object envelope) {
        return new MockResponse.Builder()
                .code(status)
                .body(Json.mapper().writeValueAsString(envelope))
                .build();
    }

    @Override
    public void close() {
        server.close();
    }
}
