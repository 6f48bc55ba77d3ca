package dev.pileus.client.images;

import dev.pileus.api.Json;
import dev.pileus.api.NewImage;
import dev.pileus.base.TimeSlice;
import dev.pileus.client.HostAddress;
import dev.pileus.client.ProxySettings;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerTrust;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import javax.net.SocketFactory;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import okio.HashingSource;
import okio.Okio;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/// Downloads JSON documents and files from an image server.
public final class ImageDownloads {
    private static final Logger LOG = LoggerFactory.getLogger(ImageDownloads.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LONGEST_DOWNLOAD = Duration.ofHours(6);

    private static final int MOST_REDIRECTS = 20;

    /// Maximum size in bytes of a JSON document that is parsed as a whole. Catalogs are streamed.
    private static final long LONGEST_DOCUMENT = 24L << 20;

    /// Limits the number of JSON tokens, since a document within the size limit may still have
    /// many.
    private static final JsonFactory LIMITED =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder().maxTokenCount(1_500_000).build())
                    .build();

    /// Allows one parse at a time, since a parsed document takes much more memory than its text.
    private static final Lock READING = new ReentrantLock(true);

    private static final int PIECE = 1 << 16;

    private final HttpUrl server;
    private final Route route;
    private final OkHttpClient direct;
    private final OkHttpClient proxied;

    /// The proxy settings and address restrictions for reaching image servers.
    ///
    /// @param proxy URL of the proxy for HTTPS, as [ProxySettings] describes it; empty for none
    /// @param direct hosts, domains and subnets that need no proxy, separated by commas; `*` for
    ///   all
    /// @param toThisHost whether connections to this host are allowed; services that listen only
    ///   locally may trust every client
    /// @param plainProxy URL of the proxy for plain HTTP, which can cache files; empty for none
    public record Route(String proxy, String direct, boolean toThisHost, String plainProxy) {
        /// Creates a route without a proxy for plain HTTP.
        public Route(String proxy, String direct, boolean toThisHost) {
            this(proxy, direct, toThisHost, "");
        }

        /// Returns whether a URL is fetched through the given proxy. If connections to this host
        /// are forbidden, returns false for a URL of this host, so that the direct socket rejects
        /// it; a proxy running on this host would let it through.
        private boolean uses(String proxyUrl, HttpUrl url) {
            return !proxyUrl.isEmpty()
                    && HostAddress.tryParse(url.host())
                            .filter(new ProxySettings(proxyUrl, direct)::isException)
                            .isEmpty()
                    && (toThisHost || !OutsideSockets.isThisHost(url.host()));
        }

        /// Describes the route without the proxy URLs, which may hold passwords.
        @Override
        public String toString() {
            return "Route[except " + direct + "]";
        }
    }

    /// A response whose status is not 2xx.
    static final class StatusException extends IOException {
        private static final long serialVersionUID = 1;

        final int status;

        StatusException(HttpUrl url, int status) {
            super("%s answers %d".formatted(withoutQuery(url), status));
            this.status = status;
        }
    }

    ImageDownloads(NewImage.Source source, Route route) throws IOException {
        this.server =
                Optional.ofNullable(HttpUrl.parse(source.server()))
                        .filter(HttpUrl::isHttps)
                        .orElseThrow(() ->
                                new IOException("Not an https:// address: " + source.server()));
        this.route = route;
        var builder =
                new OkHttpClient.Builder()
                        .connectTimeout(TIMEOUT)
                        .readTimeout(TIMEOUT)
                        .callTimeout(LONGEST_DOWNLOAD)
                        .followRedirects(false);
        if (!source.certificate().isEmpty()) {
            pin(builder, source.certificate());
        }
        var common = builder.build();
        this.proxied =
                route.proxy().isEmpty()
                        ? common
                        : new ProxySettings(route.proxy(), "").route(common);
        if (!route.proxy().isEmpty()) {
            builder.proxy(Proxy.NO_PROXY);
        }
        if (!route.toThisHost()) {
            builder.socketFactory(new OutsideSockets());
        }
        this.direct = builder.build();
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
                var parser = LIMITED.createParser(ObjectReadContext.empty(), file);
                try (parser) {
                    return Optional.ofNullable(Json.mapper().readValue(parser, type))
                            .orElseThrow(() -> new StreamReadException(parser, "Not an object"));
                }
            } finally {
                READING.unlock();
            }
        } catch (UncheckedIOException | JacksonException e) {
            throw malformed(url, e);
        } finally {
            Files.delete(file);
        }
    }

    private static void checkDocumentSize(long bytes) {
        if (bytes > LONGEST_DOCUMENT) {
            throw new UncheckedIOException(new IOException("The document is too long"));
        }
    }

    static IOException malformed(HttpUrl url, RuntimeException cause) {
        return new IOException(withoutQuery(url) + " is not what servers of images send", cause);
    }

    /// Sends a GET request, and follows redirects to HTTPS with the proxy that each host needs. The
    /// caller must close the response.
    ///
    /// @throws StatusException if the status is not 2xx
    Response get(HttpUrl url) throws IOException {
        var next = url;
        for (int redirects = 0; redirects <= MOST_REDIRECTS; redirects++) {
            var client = route.uses(route.proxy(), next) ? proxied : direct;
            var response = client.newCall(new Request.Builder().url(next).build()).execute();
            if (response.isSuccessful()) {
                return response;
            }
            response.close();
            var location = response.header("Location");
            next = response.isRedirect() && location != null ? next.resolve(location) : null;
            if (next == null || !next.isHttps()) {
                throw new StatusException(url, response.code());
            }
        }
        throw new IOException(withoutQuery(url) + " redirects too often");
    }

    /// Downloads a file whose hash is known. Tries the proxy for plain HTTP first, since it may
    /// have the file in its cache, and falls back to HTTPS if that fails or the hash differs.
    ///
    /// @param before bytes downloaded for earlier files
    /// @return `before` plus the bytes written
    long download(CatalogImage.File file, Path to, long before, LongConsumer progress)
            throws IOException {
        var url = at(file.path()).build();
        if (route.uses(route.plainProxy(), url)) {
            try {
                return downloadPlainly(url, file, to, before, progress);
            } catch (IOException e) {
                LOG.info("No {} from the proxy for plain HTTP: {}", url, e.getMessage());
            }
        }
        try (var response = get(url)) {
            return write(response.body().byteStream(), to, before, progress);
        }
    }

    private long downloadPlainly(
            HttpUrl url, CatalogImage.File file, Path to, long before, LongConsumer progress)
            throws IOException {
        var plain = url.newBuilder().scheme("http").build();
        var unrestricted = direct.newBuilder().socketFactory(SocketFactory.getDefault()).build();
        var client = new ProxySettings(route.plainProxy(), "").route(unrestricted);
        try (var response = client.newCall(new Request.Builder().url(plain).build()).execute()) {
            if (!response.isSuccessful()) {
                throw new StatusException(plain, response.code());
            }
            var hashing = HashingSource.sha256(response.body().source());
            var done = write(Okio.buffer(hashing).inputStream(), to, before, progress);
            if (!hashing.hash().hex().equals(file.sha256())) {
                throw new IOException("its hash differs from that in the catalog");
            }
            return done;
        }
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
        var slice = new TimeSlice();
        try (var file = Files.newOutputStream(to)) {
            var piece = new byte[PIECE];
            for (int count = from.read(piece); count >= 0; count = from.read(piece)) {
                file.write(piece, 0, count);
                slice.pauseIfSpent();
                done += count;
                progress.accept(done);
            }
        }
        return done;
    }
}
