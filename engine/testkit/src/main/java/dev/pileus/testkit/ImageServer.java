package dev.pileus.testkit;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import com.sun.net.httpserver.SimpleFileServer;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerCertificates;
import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/// A public server of images on the loopback interface: a simplestreams tree, served over HTTPS.
/// Paths below `/redirect` are redirected to the root, as public servers redirect to mirrors.
public final class ImageServer implements AutoCloseable {
    private static final long BEFORE_STALL = 200_000;
    private static final String PASSWORD = "changeit";
    private static final String REDIRECT = "/redirect";

    private final Path tree;
    private final ClientIdentity identity =
            new ServerCertificates(InstantSource.system(), new SecureRandom())
                    .create(List.of("web"), Set.of("127.0.0.1"));
    private final HttpsServer web;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile boolean available = true;
    private volatile CompletableFuture<Boolean> open = CompletableFuture.completedFuture(true);

    /// Starts to serve a directory.
    public ImageServer(Path tree) throws IOException, GeneralSecurityException {
        this.tree = tree.toRealPath();
        var context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {identity.keyManager()}, null, null);
        web = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.setHttpsConfigurator(new HttpsConfigurator(context));
        web.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        var files = SimpleFileServer.createFileHandler(this.tree);
        web.createContext("/", exchange -> answer(exchange, files))
                .getFilters()
                .add(
                        Filter.beforeHandler(
                                "holds images back",
                                exchange -> {
                                    if (exchange.getRequestURI().getPath().endsWith(".gz")) {
                                        exchange.setStreams(
                                                null, stalling(exchange.getResponseBody()));
                                    }
                                }));
        web.start();
    }

    private void answer(HttpExchange exchange, HttpHandler files) throws IOException {
        var path = exchange.getRequestURI().getPath();
        requests.add(path);
        if (available && !path.startsWith(REDIRECT)) {
            files.handle(exchange);
            return;
        }
        try (exchange) {
            if (available) {
                exchange.getResponseHeaders().set("Location", path.substring(REDIRECT.length()));
            }
            exchange.sendResponseHeaders(available ? 302 : 503, -1);
        }
    }

    private OutputStream stalling(OutputStream body) {
        return new FilterOutputStream(body) {
            private long sent;

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                if (sent > BEFORE_STALL) {
                    body.flush();
                    open.join();
                }
                body.write(bytes, offset, length);
                sent += length;
            }
        };
    }

    public String address() {
        return "https://127.0.0.1:" + web.getAddress().getPort();
    }

    InetSocketAddress socketAddress() {
        return web.getAddress();
    }

    Path tree() {
        return tree;
    }

    /// Returns the paths that were requested so far, in order.
    public List<String> requests() {
        return List.copyOf(requests);
    }

    /// Answers every request with 503 until the returned handle is closed.
    public Closeable outage() {
        available = false;
        return () -> available = true;
    }

    /// Adds this server as a remote of the stock clients `incus` and `lxc`.
    public void addAsRemote(String name, StockHome home) throws IOException {
        for (var client : List.of("incus", "lxc")) {
            var folder = Files.createDirectories(home.folder().resolve(client + "/servercerts"));
            Files.writeString(folder.resolve(name + ".crt"), certificate());
        }
        String[] add = {"remote", "add", name, address(), "--protocol=simplestreams"};
        home.incus(add).output();
        home.lxc(add).output();
    }

    /// Publishes a catalog of test images in the simplestreams layout of the public image servers,
    /// in place of the previous images. Needs `mksquashfs` and `xz`.
    public PublicCatalog publishCatalog() throws IOException {
        var catalog = new PublicCatalog(tree);
        catalog.rebuild();
        return catalog;
    }

    /// Returns the server's TLS certificate as PEM.
    public String certificate() {
        return PemCertificates.text(identity.chain());
    }

    /// Returns the environment variables that make daemons of all products trust this server's
    /// certificate. Writes the trust stores into the served directory.
    public Map<String, String> trustingEnvironment() throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("web", identity.certificate());
        var file = tree.resolve("authority.p12");
        try (var out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        return Map.of(
                "SSL_CERT_FILE",
                Files.writeString(tree.resolve("authority.pem"), certificate()).toString(),
                "JAVA_TOOL_OPTIONS",
                "-Djavax.net.ssl.trustStore=%s -Djavax.net.ssl.trustStorePassword=%s"
                        .formatted(file, PASSWORD));
    }

    /// Publishes an image in place of the previous one, with index files like those that
    /// `incus-simplestreams add` writes.
    ///
    /// @param image a tar archive
    /// @return its fingerprint
    public String publish(Path image, String alias) throws IOException {
        var file = tree.resolve("all.tar.gz");
        Command.of("sh", "-c", "gzip -1 < '%s' > '%s'".formatted(image, file)).output();
        var fingerprint = Command.of("sha256sum", file.toString()).output().split(" ", 2)[0];
        Files.createDirectories(tree.resolve("streams/v1"));
        Files.writeString(
                tree.resolve("streams/v1/index.json"),
                """
                {"index":{"images":{"datatype":"image-downloads","path":"streams/v1/images.json",
                "products":["busybox"],"format":"products:1.0"}},"format":"index:1.0"}
                """);
        Files.writeString(
                tree.resolve("streams/v1/images.json"),
                """
                {"content_id":"images","datatype":"image-downloads","format":"products:1.0",
                "products":{"busybox":{"aliases":"busybox/default,%s","arch":"%s","versions":{
                "202311142213":{"items":{"incus_combined.tar.gz":{"ftype":"incus_combined.tar.gz",
                "path":"all.tar.gz","sha256":"%s","size":%d}}}}}}}
                """
                        .formatted(
                                alias,
                                System.getProperty("os.arch"),
                                fingerprint,
                                Files.size(file)));
        return fingerprint;
    }

    /// Stalls image downloads after their first 200 kB, until the returned handle is closed.
    public Closeable stall() {
        var stalled = new CompletableFuture<Boolean>();
        open = stalled;
        return () -> stalled.complete(true);
    }

    @Override
    public void close() {
        web.stop(0);
    }
}
