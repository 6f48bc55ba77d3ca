package dev.pileus.server.http;

import dev.pileus.api.Operation;
import dev.pileus.server.http.Socket.SocketHandler;
import dev.pileus.server.http.Tunnel.TunnelHandler;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The response of an API route. Documents are written as JSON in the envelope of section 1 of
/// `app/docs/contract.md`; lists are never null.
public sealed interface ApiResponse {
    /// 200 with a document.
    ///
    /// @param etag the ETag of the document's writable part, or empty if there is none
    record Sync(@Nullable Object metadata, String etag) implements ApiResponse {}

    /// 200 with a list that is streamed element by element, so it can have any length.
    record Elements(Iterator<?> elements) implements ApiResponse {}

    /// 200 with a document and additional headers.
    record Described(Object metadata, Map<String, String> headers) implements ApiResponse {
        public Described {
            headers = Map.copyOf(headers);
        }
    }

    /// Wraps a response with a callback that runs once it has been sent, or sending has failed.
    record Limited(ApiResponse answer, Runnable sent) implements ApiResponse {}

    /// 201 with the path of the created resource.
    record Created(String location) implements ApiResponse {}

    /// 202 with the background operation that was started.
    record Accepted(Operation operation) implements ApiResponse {}

    /// Sends the 200 header at once and the document when the supplier returns; for long polling.
    record Later(Supplier<?> metadata) implements ApiResponse {}

    /// A raw body without the JSON envelope, such as a file.
    record Stream(int status, Map<String, String> headers, Body body) implements ApiResponse {
        public Stream {
            headers = Map.copyOf(headers);
        }
    }

    /// The connection becomes a websocket.
    record Socket(SocketHandler handler) implements ApiResponse {}

    /// Upgrades the connection to another protocol (101).
    record Upgrade(String protocol, TunnelHandler handler) implements ApiResponse {}

    /// An error with its HTTP status and message.
    record Refused(int status, String text) implements ApiResponse {}

    /// Writes the response body.
    @FunctionalInterface
    interface Body {
        void writeTo(OutputStream output) throws IOException;
    }

    /// 200 with a document or a list.
    static ApiResponse of(Object metadata) {
        return new Sync(metadata, "");
    }

    /// 200 with a document and its ETag.
    ///
    /// @param writable the part of it that `PUT` replaces
    static ApiResponse editable(Object document, Object writable) {
        return new Sync(document, Etag.of(writable));
    }

    /// 200 with empty metadata, for a completed change.
    static ApiResponse done() {
        return new Sync(Map.of(), "");
    }

    static ApiResponse created(String location) {
        return new Created(location);
    }

    static ApiResponse accepted(Operation operation) {
        return new Accepted(operation);
    }
}
