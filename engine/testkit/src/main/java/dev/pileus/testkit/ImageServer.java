package dev.pileus.testkit;

import com.sun.net.httpserver.Filter;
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
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;

/// A public server of images on the loopback interface: a simplestreams tree, served over HTTPS.
public final class ImageServer implements AutoCloseable {
    private static final long BEFORE_STALL = 200_000;
    private static final String PASSWORD = "changeit";

    private final Path tree;
    private final ClientIdentity identity =
            new ServerCertificates(InstantSource.system(), new SecureRandom())
                    .create(List.of("web"), Set.of("127.0.0.1"));
    private final HttpsServer web;
    private volatile CompletableFuture<Boolean> open = CompletableFuture.completedFuture(true);

    /// Starts to serve a directory.
    public ImageServer(Path tree) throws IOException, GeneralSecurityException {
        this.tree = tree.toRealPath();
        var context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {identity.keyManager()}, null, null);
        web = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.setHttpsConfigurator(new HttpsConfigurator(context));
        web.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        web.createContext("/", SimpleFileServer.createFileHandler(this.tree))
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

    /// Returns its certificate as PEM.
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

    /// Sends only the first 200 kB of an image until the result is closed.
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
