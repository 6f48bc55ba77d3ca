package dev.pileus.server.sftp;

import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.domain.instances.files.FileTree.OpenFile;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/// The open files and directories of a session, by SFTP handle.
final class Handles implements AutoCloseable {
    private static final int MOST = 256;

    /// The limit on the total size of the entry names of all open directories, which stay in memory
    /// until closed; in characters, including an overhead per name.
    private static final long MOST_LETTERS = 16L << 20;

    private static final int NAME_OVERHEAD = 48;

    private final Map<String, OpenFile> files = new HashMap<>();
    private final Map<String, Listing> listings = new HashMap<>();
    private long last;

    /// A directory that is being read.
    ///
    /// @param size the estimated memory size of its names, in characters
    record Listing(String path, Iterator<String> names, long size) {
        static Listing of(String path, List<String> names) {
            var size = names.stream().mapToLong(name -> name.length() + NAME_OVERHEAD).sum();
            return new Listing(path, names.iterator(), size);
        }
    }

    /// Returns whether the entry names of one more open directory fit into the session's memory
    /// limit.
    boolean hasRoomFor(Listing listing) {
        var present = listings.values().stream().mapToLong(Listing::size).sum();
        return present + listing.size() <= MOST_LETTERS;
    }

    String add(OpenFile file) {
        var handle = next();
        files.put(handle, file);
        return handle;
    }

    String add(Listing listing) {
        var handle = next();
        listings.put(handle, listing);
        return handle;
    }

    /// Returns whether the maximum number of handles is reached.
    boolean isFull() {
        return files.size() + listings.size() >= MOST;
    }

    private String next() {
        last++;
        return Long.toString(last);
    }

    OpenFile file(String handle) {
        var file = files.get(handle);
        if (file == null) {
            throw unknown();
        }
        return file;
    }

    Listing listing(String handle) {
        var listing = listings.get(handle);
        if (listing == null) {
            throw unknown();
        }
        return listing;
    }

    void close(String handle) {
        var file = files.remove(handle);
        if (file != null) {
            file.close();
        } else if (listings.remove(handle) == null) {
            throw unknown();
        }
    }

    private static FileProblem unknown() {
        return new FileProblem(FileProblem.Kind.IMPOSSIBLE, "nothing is open by that name");
    }

    @Override
    public void close() {
        files.values().forEach(OpenFile::close);
        files.clear();
        listings.clear();
    }
}
