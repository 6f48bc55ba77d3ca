package dev.pileus.client;

import dev.pileus.api.Operation;
import java.io.Closeable;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Access to the SPICE server of a virtual machine, which asks for no password. Thread-safe.
public final class VgaSession implements AutoCloseable {
    private final Calls calls;
    private final Operation operation;
    private final OperationSocket control;
    private final Set<OperationSocket> channels = ConcurrentHashMap.newKeySet();

    /// One connection to the SPICE server.
    public interface Channel extends Closeable {
        InputStream input();

        /// Returns an unbuffered stream: each write is one message.
        OutputStream output();

        /// Disconnects, which ends a blocked read or write.
        @Override
        void close();
    }

    VgaSession(Calls calls, Operation operation) {
        this.calls = calls;
        this.operation = operation;
        control = new OperationSocket(calls, operation, "control").connected();
    }

    /// Opens a connection; each SPICE channel needs its own.
    ///
    /// @throws ClientException if the server refuses it
    public Channel open() {
        var channel = new OperationSocket(calls, operation, "0").connected();
        channels.add(channel);
        if (!control.isOpen()) {
            channel.close();
        }
        return channel;
    }

    /// Closes all channels and frees the console for other clients, without blocking.
    @Override
    public void close() {
        control.close();
        channels.forEach(OperationSocket::close);
    }
}
