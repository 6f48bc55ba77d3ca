package dev.pileus.domain.copies;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/// A websocket to the other server of a copy. One thread may send while another receives.
public interface CopySocket extends AutoCloseable {
    /// Sends one binary message, and blocks while the other server does not read.
    void send(ByteBuffer bytes) throws IOException, InterruptedException;

    /// Returns the next bytes, regardless of message boundaries; empty on timeout.
    ///
    /// @throws IOException if the connection has ended, or a text message has arrived
    Optional<ByteBuffer> receive(Duration timeout) throws IOException, InterruptedException;

    /// Drops the connection, which fails a blocked [#send].
    @Override
    void close();

    /// Connects to the operations of other servers.
    @FunctionalInterface
    interface CopyDialer {
        /// Opens one websocket, to a server that presents exactly the operation's certificate.
        ///
        /// @param toThisHost whether the addresses of this host are allowed
        CopySocket dial(RemoteOperation operation, String secret, boolean toThisHost)
                throws IOException, InterruptedException;
    }
}
