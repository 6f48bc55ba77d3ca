package dev.pileus.desktop.files;

import dev.pileus.client.FileCalls.Entry;
import dev.pileus.model.instances.files.FileTransfer.Downloaded;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// What a [FileBrowser] shows: an instance or an archive. All methods block.
public interface FileSource {
    /// The entries of a folder by name, folders first.
    ///
    /// @param folder where the wanted path leads
    record Listing(String folder, List<Map.Entry<String, Entry>> entries) {}

    Listing list(String wanted);

    /// Downloads to a path that the user has chosen, replacing a file there.
    Downloaded download(String wanted, Path target) throws IOException;

    /// Downloads into a folder, replacing nothing.
    Downloaded downloadAll(List<String> wanted, Path folder) throws IOException;
}
