package dev.pileus.client;

import dev.pileus.api.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import okhttp3.MediaType;
import okhttp3.RequestBody;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// One request, not yet bound to an endpoint. Immutable.
///
/// @param path segments, not yet encoded
/// @param body anything that Jackson writes; null for none
/// @param ifMatch ETag as the server sent it; empty for none
record ApiRequest(
        String method,
        List<String> path,
        SequencedMap<String, String> query,
        @Nullable Object body,
        String ifMatch) {
    private static final Set<String> READING = Set.of("GET", "HEAD");
    private static final Set<String> SLOW_LISTINGS = Set.of("instances", "volumes", "custom");
    private static final String VERSION = "1.0";
    private static final MediaType JSON = MediaType.get("application/json");

    private static final RequestBody NOTHING = RequestBody.create(new byte[0]);

    ApiRequest {
        path = List.copyOf(path);
        // Rejects empty, "." and ".." path segments, which would silently address another resource,
        // such as the parent collection.
        if (path.stream()
                .anyMatch(name -> name.isEmpty() || name.equals(".") || name.equals(".."))) {
            throw new IllegalArgumentException("Names must not be empty, \".\" or \"..\": " + path);
        }
    }

    /// A request for `/1.0/COLLECTION/PATH…`.
    static ApiRequest of(String method, String collection, String... path) {
        var segments = Stream.concat(Stream.of(VERSION, collection), Stream.of(path));
        return new ApiRequest(method, segments.toList(), new LinkedHashMap<>(), null, "");
    }

    /// A request for `/1.0` itself.
    static ApiRequest root(String method) {
        return new ApiRequest(method, List.of(VERSION), new LinkedHashMap<>(), null, "");
    }

    /// Adds a query parameter, unless its value is empty.
    ApiRequest query(String name, String value) {
        if (value.isEmpty()) {
            return this;
        }
        var extended = new LinkedHashMap<>(query);
        extended.put(name, value);
        return new ApiRequest(method, path, extended, body, ifMatch);
    }

    ApiRequest body(Object content) {
        return new ApiRequest(method, path, query, content, ifMatch);
    }

    /// Sets a `PATCH` body. Omits empty top-level fields, so that the server keeps their values.
    ApiRequest changes(Object content) {
        ObjectNode document = Json.mapper().valueToTree(content);
        document.removeIf(
                value -> value.isContainer() ? value.isEmpty() : value.asString().isEmpty());
        return body(document);
    }

    ApiRequest ifMatch(String etag) {
        return new ApiRequest(method, path, query, body, etag);
    }

    /// Returns whether the method is `GET` or `HEAD`; only those may be retried after sending.
    boolean isReading() {
        return READING.contains(method);
    }

    /// Returns whether it lists instances or volumes, for which a server asks every member and its
    /// storage before it sends the first byte.
    boolean isSlowListing() {
        return isReading() && SLOW_LISTINGS.contains(path.getLast());
    }

    /// Returns whether it waits for the end of an operation.
    boolean awaitsOperation() {
        return path.contains("operations") && path.getLast().equals("wait");
    }

    /// Returns the method and path, for messages and logs. Omits the body and the query, which may
    /// hold a secret.
    @Override
    public String toString() {
        return method + " /" + String.join("/", path);
    }

    okhttp3.Request.Builder at(Endpoint endpoint) {
        var builder = new okhttp3.Request.Builder().url(url(endpoint)).method(method, content());
        if (!ifMatch.isEmpty()) {
            builder.header("If-Match", ifMatch);
        }
        return builder;
    }

    private HttpUrl url(Endpoint endpoint) {
        var url = new HttpUrl.Builder();
        switch (endpoint) {
            case Endpoint.Unix unix -> url.scheme("http").host("localhost");
            case Endpoint.Https(var host, var port, var prefix) ->
                    url.scheme("https").host(host).port(port).encodedPath(prefix + "/");
        }
        path.forEach(url::addPathSegment);
        query.forEach(url::addQueryParameter);
        // Encodes brackets in the path: OkHttp leaves them, but RFC 3986 forbids them and Jetty
        // rejects them.
        var encoded = url.build().encodedPath().replace("[", "%5B").replace("]", "%5D");
        return url.encodedPath(encoded).build();
    }

    private @Nullable RequestBody content() {
        if (body == null) {
            return READING.contains(method) || method.equals("DELETE") ? null : NOTHING;
        }
        return RequestBody.create(Json.mapper().writeValueAsBytes(body), JSON);
    }
}
