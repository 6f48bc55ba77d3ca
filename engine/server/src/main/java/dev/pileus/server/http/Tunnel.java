package dev.pileus.server.http;

import java.io.Closeable;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;

/// A connection upgraded from HTTP to another protocol. Reads and writes block, and end when either
/// side closes.
public interface Tunnel extends Closeable {
    InputStream in();

    OutputStream out();

    /// Sets the idle timeout, after which the tunnel is closed.
    void allowSilence(Duration timeout);

    @Override
    void close();

    /// Handles a tunnel on its own virtual thread, and is responsible for closing it.
    @FunctionalInterface
    interface TunnelHandler {
        void take(Tunnel tunnel);
    }
}
