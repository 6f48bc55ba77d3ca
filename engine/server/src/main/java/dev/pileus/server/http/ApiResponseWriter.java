package dev.pileus.server.http;

import dev.pileus.api.ApiException;
import dev.pileus.database.DatabaseException.BrokenConstraintException;
import dev.pileus.database.DatabaseException.HaltedException;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.database.DatabaseException.TooLargeException;
import dev.pileus.database.WriteOutcome;
import dev.pileus.server.http.JettyTunnel.Tunnels;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes an [ApiResponse] to Jetty's response.
final class ApiResponseWriter {
    private static final int BUFFER = 1 << 15;

    private final Sockets sockets;
    private final Tunnels tunnels;

    ApiResponseWriter(Sockets sockets, Tunnels tunnels) {
        this.sockets = sockets;
        this.tunnels = tunnels;
    }

    void write(ApiResponse answer, Request request, Response response, Callback callback)
            throws IOException {
        if (answer instanceof ApiResponse.Limited(var limited, var sent)) {
            try {
                write(limited, request, response, callback);
            } finally {
                sent.run();
            }
            return;
        }
        if (!(answer instanceof ApiResponse.Socket) && !(answer instanceof ApiResponse.Upgrade)) {
            UnreadBody.clear(request, response);
        }
        switch (answer) {
            case ApiResponse.Sync(var metadata, var etag) -> {
                if (!etag.isEmpty()) {
                    response.getHeaders().put(HttpHeader.ETAG, "\"" + etag + "\"");
                }
                frame(200, ResponseEnvelope.sync(metadata), response);
            }
            case ApiResponse.Elements(var elements) ->
                    writeStream(
                            new ApiResponse.Stream(
                                    200,
                                    Map.of("Content-Type", "application/json"),
                                    output -> writeElements(elements, output)),
                            response);
            case ApiResponse.Described(var metadata, var headers) -> {
                headers.forEach(response.getHeaders()::put);
                frame(200, ResponseEnvelope.sync(metadata), response);
            }
            case ApiResponse.Created(var location) -> {
                response.getHeaders().put(HttpHeader.LOCATION, location);
                frame(201, ResponseEnvelope.sync(null), response);
            }
            case ApiResponse.Accepted(var operation) -> {
                var location = "/1.0/operations/" + operation.id();
                response.getHeaders().put(HttpHeader.LOCATION, location);
                frame(202, ResponseEnvelope.async(location, operation), response);
            }
            case ApiResponse.Refused(var status, var text) -> {
                response.getHeaders().put("X-Content-Type-Options", "nosniff");
                frame(status, ResponseEnvelope.error(status, text), response);
            }
            case ApiResponse.Later later -> writeLater(later, request, response);
            case ApiResponse.Stream stream -> writeStream(stream, response);
            case ApiResponse.Socket(var handler) -> {
                sockets.upgrade(handler, request, response, callback);
                return;
            }
            case ApiResponse.Limited limited ->
                    throw new IllegalStateException("Only other answers can be limited");
            case ApiResponse.Upgrade upgrade -> {
                tunnels.upgrade(upgrade, request, response, callback);
                return;
            }
        }
        callback.succeeded();
    }

    private static void frame(int status, ResponseEnvelope frame, Response response)
            throws IOException {
        var bytes = JsonCodec.bytes(frame);
        json(status, response);
        response.getHeaders().put(HttpHeader.CONTENT_LENGTH, bytes.length);
        Content.Sink.write(response, true, BufferUtil.toBuffer(bytes));
    }

    private static void writeLater(ApiResponse.Later later, Request request, Response response)
            throws IOException {
        json(200, response);
        Content.Sink.write(response, false, BufferUtil.EMPTY_BUFFER);
        ResponseEnvelope frame;
        try {
            frame = ResponseEnvelope.sync(later.metadata().get());
        } catch (RuntimeException e) {
            var refused = ErrorResponses.of(e, request.getHttpURI().getPath());
            frame = ResponseEnvelope.error(refused.status(), refused.text());
        }
        Content.Sink.write(response, true, BufferUtil.toBuffer(JsonCodec.bytes(frame)));
    }

    private static void writeStream(ApiResponse.Stream stream, Response response)
            throws IOException {
        response.setStatus(stream.status());
        stream.headers().forEach(response.getHeaders()::put);
        // Closes the response stream only on success, so that a truncated body does not look
        // complete.
        var output = Content.Sink.asOutputStream(response);
        try {
            stream.body().writeTo(output);
        } catch (IOException e) {
            if (response.isCommitted()) {
                throw e;
            }
            response.getHeaders().clear();
            frame(
                    500,
                    ResponseEnvelope.error(500, "The answer broke off: " + e.getMessage()),
                    response);
            return;
        } catch (RuntimeException e) {
            if (response.isCommitted()) {
                throw e;
            }
            // nothing has been sent yet, so an error response can replace the stream
            response.getHeaders().clear();
            var refused = ErrorResponses.of(e, "A stream");
            frame(
                    refused.status(),
                    ResponseEnvelope.error(refused.status(), refused.text()),
                    response);
            return;
        }
        output.close();
    }

    /// Writes the envelope around the list by hand, so that the whole list is never in memory.
    private static void writeElements(Iterator<?> elements, OutputStream body) throws IOException {
        var frame = JsonCodec.text(ResponseEnvelope.sync(List.of()));
        var split = frame.lastIndexOf("[]") + 1;
        var output = new BufferedOutputStream(body, BUFFER);
        output.write(frame.substring(0, split).getBytes(StandardCharsets.UTF_8));
        while (elements.hasNext()) {
            output.write(JsonCodec.bytes(elements.next()));
            if (elements.hasNext()) {
                output.write(',');
            }
        }
        output.write(frame.substring(split).getBytes(StandardCharsets.UTF_8));
        output.flush();
    }

    private static void json(int status, Response response) {
        response.setStatus(status);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json");
    }

    /// The JSON envelope of every API response. It is always written with all seven keys, in this
    /// order.
    record ResponseEnvelope(
            String type,
            String status,
            int statusCode,
            String operation,
            int errorCode,
            String error,
            @Nullable Object metadata) {
        static ResponseEnvelope sync(@Nullable Object metadata) {
            return new ResponseEnvelope("sync", "Success", 200, "", 0, "", metadata);
        }

        static ResponseEnvelope async(String operation, Object metadata) {
            return new ResponseEnvelope(
                    "async", "Operation created", 100, operation, 0, "", metadata);
        }

        static ResponseEnvelope error(int code, String text) {
            return new ResponseEnvelope("error", "", 0, "", code, text, null);
        }
    }

    /// Drains a request body that the route has not read, since closing the connection while the
    /// client is still sending could lose the response.
    private static final class UnreadBody {
        /// The most bytes to drain; the connection is closed if the body is longer.
        private static final int LIMIT = 8 << 20;

        private static final int CHUNK = 1 << 14;

        private UnreadBody() {}

        /// Drains the body. Sets `Connection: close` if that fails or exceeds the limit, or if the
        /// request has an `Expect` header.
        static void clear(Request request, Response response) {
            if (request.getHeaders().contains(HttpHeader.EXPECT) || !isRead(request)) {
                response.getHeaders().put(HttpHeader.CONNECTION, "close");
            }
        }

        private static boolean isRead(Request request) {
            var body = Request.asInputStream(request);
            try {
                if (body.read() < 0) {
                    return true;
                }
                var buffer = new byte[CHUNK];
                for (var read = 0L; read < LIMIT; ) {
                    var count = body.read(buffer);
                    if (count < 0) {
                        return true;
                    }
                    read += count;
                }
                return false;
            } catch (IOException hasGone) {
                return false;
            }
        }
    }

    /// Maps exceptions to error responses. Internal errors are logged here, and only here.
    static final class ErrorResponses {
        private static final Logger LOG = LoggerFactory.getLogger(ErrorResponses.class);

        private ErrorResponses() {}

        /// Returns the error response for an exception, and logs the exception if it is an internal
        /// error.
        ///
        /// @param request for the log, such as `PUT /1.0`
        static ApiResponse.Refused of(RuntimeException problem, String request) {
            return switch (problem) {
                case ApiException refusal ->
                        new ApiResponse.Refused(refusal.status(), refusal.text());
                case NoLeaderException leaderless ->
                        new ApiResponse.Refused(
                                503, "The database has no leader: " + leaderless.getMessage());
                case HaltedException halted ->
                        new ApiResponse.Refused(503, String.valueOf(halted.getMessage()));
                case TooLargeException large ->
                        new ApiResponse.Refused(413, "Too much at once: " + large.getMessage());
                case BrokenConstraintException broken
                        when broken.kind() == WriteOutcome.Kind.UNIQUE ->
                        new ApiResponse.Refused(409, "Conflict");
                case UncheckedIOException broken when isClients(broken.getCause()) ->
                        new ApiResponse.Refused(400, "Invalid request: it ended early");
                default -> {
                    LOG.error("{} failed", request, problem);
                    yield new ApiResponse.Refused(
                            500, "Internal error: see the log of this member");
                }
            };
        }

        private static boolean isClients(@Nullable IOException cause) {
            return cause instanceof java.io.EOFException
                    || cause instanceof org.eclipse.jetty.io.EofException;
        }
    }
}
