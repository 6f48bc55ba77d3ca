package dev.pileus.server.http;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/// An open websocket. Calls block; sending may be done by several threads at once.
public interface Socket {
    /// The payload of the ping after which a relaying member reads on only when its own client has
    /// read everything.
    String FLUSH = "flush";

    /// Sends a text frame.
    ///
    /// @throws InterruptedException when the other side is gone
    void sendText(String text) throws InterruptedException;

    /// Sends a binary frame.
    ///
    /// @throws InterruptedException when the other side is gone
    void sendBinary(ByteBuffer bytes) throws InterruptedException;

    /// Sends a keepalive ping, without waiting for the pong.
    void ping() throws InterruptedException;

    /// Waits until the client has read all that was sent, however long that takes, also behind a
    /// relaying member. Discards the messages that arrive meanwhile. Works once per socket.
    ///
    /// @throws InterruptedException when the other side is gone before that
    void awaitRead() throws InterruptedException;

    /// The next message, absent when none came in time or the other side has closed. A long binary
    /// message arrives as several.
    Optional<SocketMessage> receive(Duration timeout) throws InterruptedException;

    boolean isOpen();

    /// Returns whether the socket has closed within a message or because of an invalid one.
    boolean isCutOff();

    /// Registers an action that runs once when the socket closes, or at once if it is already
    /// closed.
    void onClose(Runnable action);

    /// Handles a websocket on its own virtual thread; the socket is closed when the handler
    /// returns.
    @FunctionalInterface
    interface SocketHandler {
        /// Exchanges messages for the lifetime of the socket.
        ///
        /// @throws InterruptedException when the other side is gone, or the server stops
        void talk(Socket socket) throws InterruptedException;

        /// Called instead of [#talk] if the websocket upgrade fails, as when the client's handshake
        /// is invalid.
        default void cancel() {}
    }

    /// A message received through a websocket.
    sealed interface SocketMessage {
        record Text(String text) implements SocketMessage {}

        /// A binary websocket message, or a part of a long one. The receiver owns the buffer and
        /// may keep it.
        record Binary(ByteBuffer bytes) implements SocketMessage {}
    }
}
