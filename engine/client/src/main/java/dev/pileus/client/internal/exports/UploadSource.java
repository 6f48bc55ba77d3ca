package dev.pileus.client.internal.exports;

import java.io.IOException;
import java.io.InputStream;

/// A file that can be read from its start, any number of times. Not API.
public interface UploadSource {
    /// Returns how messages name the file, ending with its extension.
    String name();

    /// Returns the size in bytes.
    long size();

    InputStream open() throws IOException;
}
