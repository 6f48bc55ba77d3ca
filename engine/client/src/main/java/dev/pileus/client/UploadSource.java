package dev.pileus.client;

import java.io.IOException;
import java.io.InputStream;

/// A file to upload that need not be local. It can be read from its start, any number of times.
public interface UploadSource {
    /// Returns how messages name the file, ending with its extension.
    String name();

    /// Returns the size in bytes.
    long size();

    /// Opens the content, which the caller closes.
    InputStream open() throws IOException;
}
