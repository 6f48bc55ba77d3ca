package dev.pileus.server.peers;

import dev.pileus.api.ApiException;
import dev.pileus.domain.peers.Message;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.PeerProtocol;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.JsonCodec;
import dev.pileus.server.http.Request;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Map;

/// Serves `/internal/peers/MESSAGE`, which dispatches messages from other members.
public final class PeerRoutes implements Routes {
    static final String PATH = "/internal/peers/";

    /// The header that carries the message, as Base64url JSON, when the body does not.
    static final String MESSAGE = "X-Pileus-Message";

    /// The header that carries the sender's [PeerProtocol] version.
    static final String PROTOCOL = "X-Pileus-Protocol";

    private final MessageHandlers handlers;
    private final Runnable requireServing;

    /// Creates the routes for messages from other members.
    ///
    /// @param requireServing throws while this member waits for an upgrade
    public PeerRoutes(MessageHandlers handlers, Runnable requireServing) {
        this.handlers = handlers;
        this.requireServing = requireServing;
    }

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get(PATH + "{message}", Access.MEMBER, this::answer)
                .post(PATH + "{message}", Access.MEMBER, this::answer);
    }

    private ApiResponse answer(Request request) {
        var type =
                handlers.type(request.parameter("message"))
                        .orElseThrow(() -> new ApiException(404, "not found"));
        if (!PeerProtocol.isUnversioned(type)) {
            requireServing.run();
        }
        PeerProtocol.check(type, request.header(PROTOCOL));
        var header = request.header(MESSAGE);
        return header.isEmpty()
                ? answer(JsonCodec.read(whole(request.body()), type), InputStream.nullInputStream())
                : answer(JsonCodec.read(decoded(header), type), request.body());
    }

    /// Reads a message's body without a size limit, since the message may be larger than the client
    /// request that caused it.
    private static byte[] whole(InputStream body) {
        try (body) {
            return body.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] decoded(String header) {
        try {
            return Base64.getUrlDecoder().decode(header);
        } catch (IllegalArgumentException e) {
            throw new ApiException(400, "No message");
        }
    }

    private ApiResponse answer(Object message, InputStream stream) {
        try {
            return switch (handlers.answer(message, stream)) {
                case Message.Done done -> ApiResponse.done();
                case Message.Content content ->
                        new ApiResponse.Stream(
                                200,
                                Map.of("Content-Type", "application/octet-stream"),
                                content::writeTo);
                case Object told -> ApiResponse.of(told);
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ApiException(503, "This member is stopping");
        }
    }
}
