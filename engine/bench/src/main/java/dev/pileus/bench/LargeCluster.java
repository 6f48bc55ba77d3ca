package dev.pileus.bench;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.Retry;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;

/// Simulates a cluster larger than this computer could run: it serves fixed answers to a console's
/// read requests over HTTPS. Used by `./pileus bench console`.
public final class LargeCluster {
    private static final char[] NO_PASSWORD = {};
    private static final int DOMAINS = 20;
    private static final int WARM_UP = 300;
    private static final int PIECE = 16_384;
    private static final Pattern TARGET = Pattern.compile("[?&]target=(\\w+)");
    private static final List<String> POOLS = List.of("default", "fast", "archive");

    private static final String ID_MAP =
            """
            [{"Isuid":true,"Isgid":false,"Hostid":1000000,"Nsid":0,"Maprange":1000000000},\
            {"Isuid":false,"Isgid":true,"Hostid":1000000,"Nsid":0,"Maprange":1000000000}]\
            """;

    private final Map<String, byte[]> answers;

    /// Two instance lists, served alternately. The second lacks one instance, which lets the
    /// console's measurement detect that a refresh has arrived.
    private final List<byte[]> instanceLists;

    private final AtomicInteger listed = new AtomicInteger();

    /// Builds the fixed responses for a cluster with the given numbers of members and instances.
    ///
    /// @param url the address of every member, since the console also asks members directly
    private LargeCluster(int members, int instances, String url) {
        var all =
                IntStream.rangeClosed(1, instances)
                        .mapToObj(number -> instance(number, members))
                        .toList();
        instanceLists = List.of(envelope(all), envelope(all.subList(1, instances)));
        answers =
                Map.ofEntries(
                        answer("/1.0/cluster", Map.of("server_name", "m1", "enabled", true)),
                        answer(
                                "/1.0/cluster/members",
                                IntStream.rangeClosed(1, members)
                                        .mapToObj(number -> member(number, url))
                                        .toList()),
                        answer("/1.0/cluster/members/m1", member(1, url)),
                        answer(
                                "/1.0/cluster/groups",
                                List.of(Map.of("name", "default", "members", List.of()))),
                        answer("/1.0/instances/NAME/state", state()),
                        answer("/1.0/cluster/members/NAME/state", load()),
                        answer(
                                "/1.0/storage-pools",
                                POOLS.stream().map(LargeCluster::pool).toList()),
                        answer("/1.0/resources", Map.of("cpu", Map.of("total", 32))));
    }

    /// Starts the simulated cluster's HTTPS server, which runs until the process is killed.
    ///
    /// @param arguments the console's configuration directory, where a connection `large` is saved;
    ///   the number of members; the number of instances
    public static void main(String[] arguments)
            throws IOException, GeneralSecurityException, InterruptedException {

        var identity =
                new ServerCertificates(InstantSource.system(), new SecureRandom())
                        .create(List.of("large"), Set.of("127.0.0.1"));
        var server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var cluster =
                new LargeCluster(
                        Integer.parseInt(arguments[1]),
                        Integer.parseInt(arguments[2]),
                        "https://127.0.0.1:" + server.getAddress().getPort());
        var tls = context(identity);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", cluster::answer);
        server.start();
        warmUp(server.getAddress().getPort(), tls);
        awaitIdle();
        save(Path.of(arguments[0]), server.getAddress().getPort(), identity);
    }

    /// Warms up the JIT compiler, since a real cluster is long running when a console connects.
    private static void warmUp(int port, SSLContext tls) throws IOException {
        var members = URI.create("https://127.0.0.1:" + port + "/1.0/cluster/members").toURL();
        for (int request = 0; request < WARM_UP; request++) {
            var connection = (HttpsURLConnection) members.openConnection();
            connection.setSSLSocketFactory(tls.getSocketFactory());
            connection.setHostnameVerifier((_, _) -> true);
            connection.setRequestProperty("Connection", "close");
            try (var answer = connection.getInputStream()) {
                // prevent session resumption, since a console begins with a full handshake
                connection.getSSLSession().ifPresent(SSLSession::invalidate);
                answer.readAllBytes();
            }
        }
    }

    /// Waits until the JIT compilers are idle, as they would take a CPU from the console.
    private static void awaitIdle() {
        Duration before;
        do {
            before = processorTime();
            // Samples the CPU time over an interval, since the JVM has no event for the JIT
            // compilers becoming idle.
            Retry.pause(Duration.ofMillis(300));
        } while (processorTime().minus(before).toMillis() > 10);
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /// Writes a client key, as a console with a saved connection has one, and then
    /// `connections.json`, whose existence signals that the server is ready.
    private static void save(Path folder, int port, ClientIdentity identity) throws IOException {
        IdentityFiles.in(folder).save(identity);
        var connection =
                Map.of(
                        "name", "large",
                        "endpoints", List.of("https://127.0.0.1:" + port),
                        "fingerprint", identity.fingerprint().hex());
        DurableFiles.writePrivate(
                folder.resolve("connections.json"),
                Json.mapper().writeValueAsString(Map.of("connections", List.of(connection))));
    }

    private static SSLContext context(ClientIdentity identity)
            throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "server",
                identity.key(),
                NO_PASSWORD,
                identity.chain().toArray(X509Certificate[]::new));
        store.setCertificateEntry("itself", identity.certificate());
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, NO_PASSWORD);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    private static Map.Entry<String, byte[]> answer(String path, Object metadata) {
        return Map.entry(path, envelope(metadata));
    }

    private static byte[] envelope(Object metadata) {
        return Json.mapper()
                .writeValueAsBytes(
                        Map.of("type", "sync", "status_code", 200, "metadata", metadata));
    }

    private static Map<String, Object> server(String member) {
        return Map.of(
                "api_version",
                "1.0",
                "auth",
                "trusted",
                "config",
                Map.of("cluster.https_address", "127.0.0.1:8443"),
                "api_extensions",
                List.of("instances", "api_filtering"),
                "environment",
                Map.of(
                        "server",
                        "incus",
                        "server_version",
                        "6.0.4",
                        "server_name",
                        member,
                        "server_clustered",
                        true));
    }

    private static Map<String, Object> member(int number, String url) {
        return Map.of(
                "server_name",
                "m" + number,
                "url",
                url,
                "status",
                "Online",
                "message",
                "Fully operational",
                "roles",
                number == 1
                        ? List.of("database-leader", "database")
                        : number <= 3 ? List.of("database") : List.of(),
                "architecture",
                "x86_64",
                "failure_domain",
                "rack-" + number % DOMAINS,
                "groups",
                List.of("default"),
                "config",
                Map.of());
    }

    /// Returns a simulated container, with the config that Incus 6.0 reports for one launched from
    /// a public image.
    private static Instance instance(int number, int members) {
        boolean running = number % 10 != 0;
        var config = config(number, running);
        var root = Map.of("type", "disk", "path", "/", "pool", "default");
        var nic = Map.of("type", "nic", "name", "eth0", "network", "incusbr0");
        var created = Instant.ofEpochSecond(1_790_000_000L + number, number);
        return new Instance(
                "web-" + number,
                "default",
                Instance.CONTAINER,
                running ? "Running" : "Stopped",
                running ? StatusCode.RUNNING : StatusCode.STOPPED,
                "m" + (number % members + 1),
                "x86_64",
                "",
                false,
                false,
                List.of("default"),
                config,
                Map.of(),
                config,
                new TreeMap<>(Map.of("eth0", nic, "root", root)),
                created,
                created.plusSeconds(5),
                null,
                null);
    }

    private static Map<String, String> config(int number, boolean running) {
        var uuid = new UUID(1, number).toString();
        var config = new TreeMap<String, String>();
        config.put("image.architecture", "amd64");
        config.put("image.description", "Debian bookworm amd64 (20261201_05:24)");
        config.put("image.os", "Debian");
        config.put("image.release", "bookworm");
        config.put("image.serial", "20261201_05:24");
        config.put("image.type", "squashfs");
        config.put("image.variant", "default");
        config.put("limits.cpu", String.valueOf(1 + number % 4));
        config.put("limits.memory", (1 + number % 8) + "GiB");
        config.put("volatile.base_image", "5b3f8c1d".repeat(8));
        config.put("volatile.cloud-init.instance-id", new UUID(2, number).toString());
        config.put("volatile.eth0.host_name", "veth%08x".formatted(number));
        config.put(
                "volatile.eth0.hwaddr",
                "10:66:6a:00:%02x:%02x".formatted(number / 256, number % 256));
        config.put("volatile.idmap.base", "0");
        config.put("volatile.idmap.current", ID_MAP);
        config.put("volatile.idmap.next", ID_MAP);
        config.put("volatile.last_state.idmap", "[]");
        config.put(Instance.LAST_POWER, running ? "RUNNING" : "STOPPED");
        config.put("volatile.uuid", uuid);
        config.put("volatile.uuid.generation", uuid);
        return config;
    }

    private static Map<String, Object> state() {
        var address = Map.of("family", "inet", "address", "10.0.0.2", "scope", "global");
        return Map.of("network", Map.of("eth0", Map.of("addresses", List.of(address))));
    }

    private static Map<String, Object> pool(String name) {
        return Map.of("name", name, "driver", "zfs", "status", "Created");
    }

    private static Map<String, Object> load() {
        var usage = Map.of("space", Map.of("used", 300L << 30, "total", 1L << 40));
        return Map.of(
                "sysinfo",
                Map.of("load_averages", List.of(4), "total_ram", 1L << 37, "free_ram", 1L << 36),
                "storage_pools",
                POOLS.stream().collect(Collectors.toMap(name -> name, _ -> usage)));
    }

    /// Returns the member that a request is meant for.
    private static String target(HttpExchange exchange) {
        var named = TARGET.matcher(exchange.getRequestURI().toString());
        return named.find() ? named.group(1) : "m1";
    }

    private void answer(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath().replaceFirst("/(web-|m)\\d+/", "/NAME/");
        var body =
                switch (path) {
                    case "/1.0" -> envelope(server(target(exchange)));
                    case "/1.0/instances" -> instanceLists.get(listed.getAndIncrement() % 2);
                    default -> answers.getOrDefault(path, envelope(List.of()));
                };
        exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(200, body.length);
        try (var output = exchange.getResponseBody()) {
            // Writes the response in chunks, since the HTTP server would otherwise copy the whole
            // body first.
            for (int from = 0; from < body.length; from += PIECE) {
                output.write(body, from, Math.min(PIECE, body.length - from));
            }
        }
    }
}
