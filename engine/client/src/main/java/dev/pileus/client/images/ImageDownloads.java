package dev.pileus.client.images;

import dev.pileus.api.Json;
import dev.pileus.api.NewImage;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import tools.jackson.core.JacksonException;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/// Downloads JSON documents and files from an image server.
public final class ImageDownloads {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LONGEST_DOWNLOAD = Duration.ofHours(6);

    /// Maximum size of a JSON document in bytes. Catalogs of public servers have some megabytes.
    private static final long LONGEST_DOCUMENT = 24L << 20;

    /// Limits the number of JSON tokens, since a document within the size limit may still have
    /// many.
    private static final JsonFactory LIMITED =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder().maxTokenCount(1_500_000).build())
                    .build();

    /// Allows one parse at a time, since a parsed catalog takes much more memory than its text.
    private static final Lock READING = new ReentrantLock(true);

    private static final int PIECE = 1 << 16;

    private final HttpUrl server;
    private final OkHttpClient client;

    /// The proxy settings and address restrictions for reaching image servers.
    ///
    /// @param proxy URL of a proxy; empty to connect directly
    /// @param direct hosts and domains that need no proxy, separated by commas; `*` for all
    /// @param toThisHost whether connections to this host are allowed; services that listen only
    ///   locally may trust every client
    public record Route(String proxy, String direct, boolean toThisHost) {
        boolean needsProxy(String host) {
            return !proxy.isEmpty()
                    && Stream.of(direct.split(",", -1))
                            .map(entry -> entry.strip().toLowerCase(Locale.ROOT))
                            .noneMatch(entry ->
                                    entry.equals("*")
                                            || entry.equals(host)
                                            || (!entry.isEmpty()
                                                    && host.endsWith(
                                                            entry.startsWith(".")
                                                                    ? entry
                                                                    : "." + entry)));
        }
    }

    ImageDownloads(NewImage.Source source, Route route) throws IOException {
        this.server =
                Optional.ofNullable(HttpUrl.parse(source.server()))
                        .filter(HttpUrl::isHttps)
                        .orElseThrow(() ->
                                new IOException("Not an https:// address: " + source.server()));
        var builder =
                new OkHttpClient.Builder()
                        .connectTimeout(TIMEOUT)
                        .readTimeout(TIMEOUT)
                        .callTimeout(LONGEST_DOWNLOAD)
                        .followSslRedirects(false);
        if (!source.certificate().isEmpty()) {
            pin(builder, source.certificate());
        }
        var proxy =
                route.proxy().isEmpty()
                        ? Optional.<Proxy>empty()
                        : Optional.of(proxy(route.proxy()));
        proxy.ifPresent(found -> builder.proxySelector(new ByHost(route, found)));
        if (!route.toThisHost()) {
            var exception =
                    proxy.map(found -> (InetSocketAddress) found.address())
                            .orElseGet(() -> InetSocketAddress.createUnresolved("", 0));
            builder.socketFactory(new OutsideSockets(exception));
        }
        this.client = builder.build();
    }

    /// Selects the proxy per host, since redirects may lead to other hosts.
    private static final class ByHost extends ProxySelector {
        private final Route route;
        private final Proxy proxy;

        ByHost(Route route, Proxy proxy) {
            this.route = route;
            this.proxy = proxy;
        }

        @Override
        public List<Proxy> select(URI uri) {
            // bypass the proxy for a forbidden address, so that the socket rejects it: a proxy on
            // this host could reach it
            var isRefused = !route.toThisHost() && OutsideSockets.isThisHost(uri.getHost());
            return List.of(route.needsProxy(uri.getHost()) && !isRefused ? proxy : Proxy.NO_PROXY);
        }

        @Override
        public void connectFailed(URI uri, SocketAddress address, IOException failure) {
            // the caller receives the exception
        }
    }

    private static void pin(OkHttpClient.Builder builder, String certificate) throws IOException {
        try {
            var pinned = Fingerprint.of(PemCertificates.parse(certificate).getFirst());
            var trust = ServerTrust.pinned(pinned);
            builder.sslSocketFactory(trust.socketFactory(), trust.trustManager())
                    .hostnameVerifier((_, _) -> true);
        } catch (CertificateException e) {
            throw new IOException("The certificate of the server cannot be read", e);
        }
    }

    private static Proxy proxy(String address) throws IOException {
        var url = HttpUrl.parse(address.contains("://") ? address : "http://" + address);
        if (url == null) {
            throw new IOException("Not the address of a proxy: " + address);
        }
        return new Proxy(
                Proxy.Type.HTTP, InetSocketAddress.createUnresolved(url.host(), url.port()));
    }

    /// Returns a builder for a URL on the server.
    ///
    /// @param path relative to the server's base URL
    HttpUrl.Builder at(String path) {
        return server.newBuilder().addPathSegments(path);
    }

    <T> T document(HttpUrl url, Class<T> type) throws IOException {
        var file = Files.createTempFile("pileus-images", ".json");
        try {
            try (var response = get(url)) {
                write(response.body().byteStream(), file, 0, ImageDownloads::checkDocumentSize);
            }
            READING.lock();
            try {
                return Json.mapper()
                        .readValue(LIMITED.createParser(ObjectReadContext.empty(), file), type);
            } finally {
                READING.unlock();
            }
        } catch (UncheckedIOException | JacksonException e) {
            throw new IOException(withoutQuery(url) + " is not what servers of images send", e);
        } finally {
            Files.delete(file);
        }
    }

    private static void checkDocumentSize(long bytes) {
        if (bytes > LONGEST_DOCUMENT) {
            throw new UncheckedIOException(new IOException("The document is too long"));
        }
    }

    /// Sends a GET request. The caller must close the response.
    ///
    /// @throws IOException also if the status is not 2xx
    Response get(HttpUrl url) throws IOException {
        var response = client.newCall(new Request.Builder().url(url).build()).execute();
        if (!response.isSuccessful()) {
            response.close();
            throw new IOException("%s answers %d".formatted(withoutQuery(url), response.code()));
        }
        return response;
    }

    /// Strips the query, which may hold a secret, for use in messages.
    private static HttpUrl withoutQuery(HttpUrl url) {
        return url.newBuilder().query(null).build();
    }

    /// Copies a stream to a file, reporting cumulative progress.
    ///
    /// @param before bytes downloaded for earlier files
    /// @return `before` plus the bytes written
    static long write(InputStream from, Path to, long before, LongConsumer progress)
            throws IOException {
        long done = before;
        try (var file = Files.newOutputStream(to)) {
            var piece = new byte[PIECE];
            for (int count = from.read(piece); count >= 0; count = from.read(piece)) {
                file.write(piece, 0, count);
                done += count;
                progress.accept(done);
            }
        }
        return done;
    }
}
