package dev.pileus.domain.peers;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.pileus.api.ApiException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Dispatches messages from other members to one handler per [Message] type. Safe for use by many
/// threads.
public final class MessageHandlers {
    private final Map<String, Entry<?>> entries = new ConcurrentHashMap<>();

    /// Handles one message type. Errors for the sender are thrown as [ApiException]s.
    @FunctionalInterface
    public interface Handler<M, A> {
        /// Handles the message and returns the response.
        ///
        /// @param stream the data sent with the message; may be empty
        A answer(M message, InputStream stream) throws IOException, InterruptedException;
    }

    private record Entry<M>(Class<M> type, Handler<M, ?> handler) {
        Object answer(Object message, InputStream stream) throws IOException, InterruptedException {
            return handler.answer(type.cast(message), stream);
        }
    }

    /// Returns the wire name that a message type declares, such as `InstanceLists.Ask`.
    public static String name(Class<?> type) {
        var name = type.getAnnotation(JsonTypeName.class);
        return Objects.requireNonNull(name, () -> type + " lacks @JsonTypeName").value();
    }

    /// Registers the handler for a message type, replacing any earlier one.
    public <A, M extends Message<A>> MessageHandlers on(Class<M> type, Handler<M, A> handler) {
        entries.put(name(type), new Entry<>(type, handler));
        return this;
    }

    /// Returns the message type with this wire name; empty if no handler is registered for it.
    public Optional<Class<?>> type(String name) {
        return Optional.ofNullable(entries.get(name)).map(Entry::type);
    }

    /// Passes a message to its handler and returns the response.
    ///
    /// @param stream the data sent with the message; may be empty
    /// @throws ApiException 404 if no handler is registered for the message's type
    public Object answer(Object message, InputStream stream)
            throws IOException, InterruptedException {
        var entry = entries.get(name(message.getClass()));
        if (entry == null) {
            throw new ApiException(404, "not found");
        }
        return entry.answer(message, stream);
    }
}
