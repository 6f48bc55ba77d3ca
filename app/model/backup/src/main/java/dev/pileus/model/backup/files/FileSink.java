package dev.pileus.model.backup.files;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/// Receives files from [FileIndex#read]. What it gets is sound only once that has returned.
@FunctionalInterface
public interface FileSink {
    /// Takes one content, which can be read only during this call.
    ///
    /// @param names several if they are hard links of each other
    void accept(List<ArchivedFile> names, InputStream content) throws IOException;
}
