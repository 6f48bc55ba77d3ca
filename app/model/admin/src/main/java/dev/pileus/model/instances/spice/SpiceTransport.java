package dev.pileus.model.instances.spice;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// Opens byte streams to one SPICE server. Each channel needs a stream of its own.
@FunctionalInterface
public interface SpiceTransport {
    /// Opens a new stream; may block.
    Stream open() throws IOException;

    /// Both directions of one connection.
    ///
    /// @param out is flushed after each message
    /// @param closer closes the connection, which must end a blocked read or write
    record Stream(InputStream in, OutputStream out, Closeable closer) {}
}
