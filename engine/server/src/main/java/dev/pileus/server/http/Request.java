package dev.pileus.server.http;

import dev.pileus.api.ApiException;
import dev.pileus.domain.caller.Caller;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// An HTTP request with its authenticated caller. Not thread-safe.
public final class Request {
    /// The name suffix of a header that carries another header's value percent-encoded. A
    /// forwarding member adds such a header, since the JDK's HTTP client sends only ASCII.
    public static final String ESCAPED = "-escaped";

    /// The maximum size of an unrestricted caller's JSON body, in bytes.
    private static final int DOCUMENT_LIMIT = 1 << 20;

    private static final int GUESTS_LIMIT = 1 << 19;

    private static final int STRANGERS_LIMIT = 1 << 16;

    /// Limits the JSON bodies being received at once from untrusted callers, since each takes
    /// memory. Restricted clients have a separate limit.
    private static final Semaphore STRANGERS = new Semaphore(256);

    /// The timer that closes an untrusted caller's connection, freeing its permit, if its request
    /// body takes longer than 10 seconds to arrive.
    private static final Executor STRANGERS_TIME =
            CompletableFuture.delayedExecutor(10, TimeUnit.SECONDS);

    private static final Semaphore GUESTS = new Semaphore(32);

    /// Limits the JSON bodies being processed per client, since a parsed body can be many times
    /// larger. Also keeps one untrusted caller from blocking others that want to become trusted.
    private static final ClientPlaces DOCUMENTS = new ClientPlaces(4);

    private final org.eclipse.jetty.server.Request exchange;
    private final ConnectionPeer peer;
    private final Caller caller;
    private final QueryParameters query;
    private final Map<String, String> parameters;
    private byte @Nullable [] bytes;
    private @Nullable InputStream peeked;
    private @Nullable Semaphore place;

    Request(
            org.eclipse.jetty.server.Request exchange,
            ConnectionPeer peer,
            Caller caller,
            QueryParameters query,
            Map<String, String> parameters) {
        this.exchange = exchange;
        this.peer = peer;
        this.caller = caller;
        this.query = query;
        this.parameters = Map.copyOf(parameters);
    }

    public String method() {
        return exchange.getMethod();
    }

    /// Returns the encoded path and query, with the [ContainersAlias] resolved.
    public URI uri() {
        return URI.create(ContainersAlias.resolve(exchange.getHttpURI().getPathQuery()));
    }

    public Caller caller() {
        return caller;
    }

    /// Returns this `GET` as if another caller had sent it, for a route with its own authorization.
    public Request from(Caller other) {
        return new Request(exchange, peer, other, query, parameters);
    }

    /// The certificate shown in the handshake, trusted or not.
    public Optional<X509Certificate> certificate() {
        return peer.certificate();
    }

    /// Returns the decoded value of a path variable.
    ///
    /// @throws IllegalArgumentException if the route's template has no such variable
    public String parameter(String name) {
        var value = parameters.get(name);
        if (value == null) {
            throw new IllegalArgumentException("The path has no {" + name + "}");
        }
        return value;
    }

    /// Returns the first value of a query parameter, or an empty string if it is missing.
    public String query(String name) {
        return query.first(name);
    }

    /// Returns whether `?recursion=` asks for a list of objects instead of URLs.
    public boolean wantsObjects() {
        return recursion() > 0;
    }

    /// Returns the `?recursion=` level: 0 for URLs, 1 for objects, 2 for objects with their
    /// details, such as an instance's state.
    public int recursion() {
        return switch (query("recursion")) {
            case "1" -> 1;
            case "2" -> 2;
            default -> 0;
        };
    }

    /// Returns the `?project=` parameter, or the default project if it is missing.
    public String project() {
        return project(query);
    }

    /// Requires access to the project that owns the requested objects. A project without profiles,
    /// images or volumes of its own shows those of the default project, which its restricted
    /// clients must not change.
    ///
    /// @param owner maps the request's project to the owning project
    public void requireAccessTo(UnaryOperator<String> owner) {
        if (!caller().mayUse(owner.apply(project()))) {
            throw new ApiException(403, "not authorized");
        }
    }

    static String project(QueryParameters query) {
        var project = query.first("project");
        return project.isEmpty() ? "default" : project;
    }

    public boolean allProjects() {
        var value = query("all-projects");
        return value.equals("true") || value.equals("1");
    }

    /// Returns the member named by `?target=`, or an empty string if there is none.
    public String target() {
        return query("target");
    }

    /// Returns the value of a request header, or an empty string if it is missing.
    public String header(String name) {
        var value = exchange.getHeaders().get(name);
        return value == null ? "" : value;
    }

    /// Returns a header value decoded as UTF-8, also if another member has forwarded the request;
    /// empty when missing.
    public String textHeader(String name) {
        var escaped = header(name + ESCAPED);
        return escaped.isEmpty()
                ? new String(
                        header(name).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
                : QueryParameters.decode(escaped);
    }

    /// Parses a header whose value has query syntax, such as `os=debian&release=12`.
    public Map<String, List<String>> parameters(String header) {
        return QueryParameters.parse(header(header)).all();
    }

    /// All headers; names in the order and case they were sent.
    public List<Map.Entry<String, String>> headers() {
        var headers = new ArrayList<Map.Entry<String, String>>();
        for (var field : exchange.getHeaders()) {
            var value = field.getValue();
            headers.add(Map.entry(field.getName(), value == null ? "" : value));
        }
        return headers;
    }

    /// Parses the JSON body. May be called repeatedly.
    ///
    /// @throws ApiException 400 if it is not valid JSON of the given type, 413 if it is too large,
    ///   429 or 503 if too many bodies are in progress
    public <T> T document(Class<T> shape) {
        return caller.isUnrestricted()
                ? JsonCodec.read(bytes(), shape)
                : JsonCodec.readWithTokenLimit(bytes(), shape);
    }

    /// Returns a function that applies this request to the current document. `PUT` replaces it.
    /// `PATCH` changes the given fields and map entries, and keeps those that are missing or null.
    ///
    /// @param shape the part of the document that [ApiResponse#editable] was given
    /// @return a function that throws a 412 error if `If-Match` does not match the current ETag
    /// @throws ApiException as [#document]
    public <T> UnaryOperator<T> edit(Class<T> shape) {
        var wanted = document(shape);
        var partial = method().equals("PATCH");
        // Reads `If-Match` in advance, since the returned edit function may run after the response
        // has been sent.
        var version = header("If-Match");
        return current -> {
            Etag.require(version, current);
            return partial ? JsonCodec.read(merged(current), shape) : wanted;
        };
    }

    private JsonNode merged(Object current) {
        var changes = document(JsonNode.class);
        var whole = (ObjectNode) JsonCodec.tree(current);
        whole.properties()
                .forEach(field -> {
                    var change = changes.path(field.getKey());
                    if (field.getValue() instanceof ObjectNode map) {
                        change.propertyStream()
                                .filter(entry -> !entry.getValue().isNull())
                                .forEach(entry -> map.set(entry.getKey(), entry.getValue()));
                    } else if (!change.isNull() && !change.isMissingNode()) {
                        whole.set(field.getKey(), change);
                    }
                });
        return whole;
    }

    /// Returns the body, cached because a retried change parses it again.
    private byte[] bytes() {
        if (bytes == null) {
            bytes = read();
        }
        return bytes;
    }

    private byte[] read() {
        if (caller.isUnrestricted()) {
            return read(DOCUMENT_LIMIT);
        }
        place = DOCUMENTS.take(caller);
        if (caller.isTrusted()) {
            return read(GUESTS, GUESTS_LIMIT);
        }
        var connection = exchange.getConnectionMetaData().getConnection();
        var end = CompletableFuture.runAsync(connection::close, STRANGERS_TIME);
        try {
            return read(STRANGERS, STRANGERS_LIMIT);
        } finally {
            end.cancel(false);
        }
    }

    /// Releases the caller's permit for a JSON body, once the route has returned.
    void end() {
        if (place != null) {
            DOCUMENTS.release(caller, place);
            place = null;
        }
    }

    private byte[] read(Semaphore places, int limit) {
        if (!places.tryAcquire()) {
            throw new ApiException(503, "Too many requests are being sent at once: try again");
        }
        try {
            return read(limit);
        } finally {
            places.release();
        }
    }

    private byte[] read(int limit) {
        try {
            var read = body().readNBytes(limit + 1);
            if (read.length > limit) {
                throw new ApiException(
                        413, "The request is larger than %d KiB".formatted(limit >> 10));
            }
            if (read.length == 0) {
                throw new ApiException(400, "Invalid request: it has no body");
            }
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the raw body, without a size limit; also after [#document] has read it.
    public InputStream body() {
        if (bytes != null) {
            return new ByteArrayInputStream(bytes);
        }
        return peeked != null ? peeked : org.eclipse.jetty.server.Request.asInputStream(exchange);
    }

    /// Returns up to `count` leading bytes of the body, which [#body] and [#document] still read.
    public byte[] peek(int count) {
        try {
            var stream = new PushbackInputStream(body(), count);
            var head = stream.readNBytes(count);
            stream.unread(head);
            peeked = stream;
            return head;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Writes each part of a multipart form to its own file.
    ///
    /// @param folder the directory for the files
    /// @throws ApiException 400 if the body is not `multipart/form-data`, or is truncated
    public List<UploadedFile> files(Path folder) {
        return Multipart.read(exchange, header("Content-Type"), folder);
    }

    /// Throws a 412 error if the `If-Match` header is present and does not match the current ETag.
    ///
    /// @param writable the same part of the document that [ApiResponse#editable] was given
    public void requireVersion(Object writable) {
        Etag.require(header("If-Match"), writable);
    }

    /// The decoded parameters of a query string.
    static final class QueryParameters {
        private final Map<String, List<String>> values = new LinkedHashMap<>();

        private QueryParameters() {}

        static QueryParameters parse(@Nullable String text) {
            var query = new QueryParameters();
            if (text != null && !text.isEmpty()) {
                for (var pair : text.split("&", -1)) {
                    var equals = pair.indexOf('=');
                    var name = equals < 0 ? pair : pair.substring(0, equals);
                    var value = equals < 0 ? "" : pair.substring(equals + 1);
                    query.values
                            .computeIfAbsent(decode(name), none -> new ArrayList<>())
                            .add(decode(value));
                }
            }
            return query;
        }

        /// Returns the first value of a query parameter, or an empty string if there is none.
        String first(String name) {
            return all(name).stream().findFirst().orElse("");
        }

        Map<String, List<String>> all() {
            return Collections.unmodifiableMap(values);
        }

        List<String> all(String name) {
            return values.getOrDefault(name, List.of());
        }

        private static String decode(String text) {
            try {
                return URLDecoder.decode(text, StandardCharsets.UTF_8);
            } catch (IllegalArgumentException e) {
                throw new ApiException(400, "Invalid request: a query parameter is badly encoded");
            }
        }
    }

    /// A part of a `multipart/form-data` request, stored in a file.
    ///
    /// @param part the part's name
    public record UploadedFile(String part, Path path) {}
}
