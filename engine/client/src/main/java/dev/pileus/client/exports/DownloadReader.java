package dev.pileus.client.exports;

import java.io.IOException;
import java.io.InputStream;

/// Consumes a download as it arrives.
@FunctionalInterface
public interface DownloadReader<T> {
    /// Reads the content, which throws the client's unchecked exception if the connection fails.
    ///
    /// @param length -1 if the server does not tell it
    T read(InputStream content, long length) throws IOException;
}
