package dev.pileus.runtime.transfer;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/// Writes the stream of steps that turn the receiver's directory tree into the sender's. The step
/// that enters a directory is written only once something in it changes.
final class DifferenceWriter {
    static final int MAGIC = 0x504c4446;

    /// The kinds of step in a difference stream. Their ordinals are part of the wire format.
    enum Step {
        /// Does nothing but keep the connection from being closed as idle.
        NOTHING,
        /// Enters a directory: its name and a [Creation].
        ENTER,
        /// Leaves a directory and sets its metadata. Leaving the root ends the stream.
        LEAVE,
        REMOVE,
        /// Opens a regular file: its name, whether it is to be created first, and its metadata.
        OPEN,
        /// Writes a chunk of the open file.
        DATA,
        /// Makes a chunk of the open file a hole. If `DATA` for the same chunk follows, its pages
        /// of zeros stay holes.
        HOLE,
        CLOSE,
        SPECIAL,
        /// Creates a hard link in the current directory: its name, and the path of the existing
        /// file from the root of the transferred tree.
        LINK
    }

    /// What a directory is replaced with before it is entered; the root is only emptied. The
    /// ordinals are part of the wire format. Older members read them as a boolean, and create a
    /// directory for a subvolume.
    enum Creation {
        NONE,
        DIRECTORY,
        SUBVOLUME
    }

    private final Wire.Output output;

    /// The names of the current directory and its parents, beginning with the root's empty one.
    private final List<String> path = new ArrayList<>();

    /// The number of directories in `path` whose `ENTER` step has been written.
    private int entered;

    DifferenceWriter(OutputStream stream) throws IOException {
        output = new Wire.Output(stream, MAGIC);
    }

    /// Descends into a directory. Unless it is created, its `ENTER` step is deferred until the
    /// first change in it.
    void enter(String name, Creation creation) throws IOException {
        Wire.checkDepth(path.size());
        if (creation != Creation.NONE) {
            reach();
            writeEnter(name, creation);
        }
        path.add(name);
    }

    /// Leaves the current directory, and sends its metadata if it is the root or anything changed
    /// in it.
    ///
    /// @param changed whether the directory's own metadata differs
    void leave(EntryMetadata metadata, boolean changed) throws IOException {
        if (changed || entered == path.size() || path.size() == 1) {
            begin(Step.LEAVE);
            metadata.write(output);
            entered--;
        }
        path.removeLast();
    }

    /// Returns the path from the root to an entry of the current directory, with a leading slash.
    String pathOf(String name) {
        return String.join("/", path) + "/" + name;
    }

    boolean isInRoot() {
        return path.size() == 1;
    }

    void remove(String name) throws IOException {
        begin(Step.REMOVE, name);
    }

    void open(String name, boolean fresh, EntryMetadata metadata) throws IOException {
        begin(Step.OPEN, name);
        output.writeBoolean(fresh);
        metadata.write(output);
    }

    void data(long chunk, byte[] bytes, int length) throws IOException {
        begin(Step.DATA);
        output.writeLong(chunk);
        output.writeInt(length);
        output.write(bytes, 0, length);
    }

    void hole(long chunk) throws IOException {
        begin(Step.HOLE);
        output.writeLong(chunk);
    }

    void closeFile() throws IOException {
        begin(Step.CLOSE);
    }

    void special(String name, EntryMetadata metadata) throws IOException {
        begin(Step.SPECIAL, name);
        metadata.write(output);
    }

    void link(String name, String first) throws IOException {
        begin(Step.LINK, name);
        Wire.writeText(output, first);
    }

    void keepAlive() throws IOException {
        Wire.writeConstant(output, Step.NOTHING);
        output.flush();
    }

    void end() throws IOException {
        output.end();
    }

    private void begin(Step step, String name) throws IOException {
        begin(step);
        Wire.writeText(output, name);
    }

    private void begin(Step step) throws IOException {
        reach();
        Wire.writeConstant(output, step);
    }

    private void reach() throws IOException {
        while (entered < path.size()) {
            writeEnter(path.get(entered), Creation.NONE);
        }
    }

    private void writeEnter(String name, Creation creation) throws IOException {
        Wire.writeConstant(output, Step.ENTER);
        Wire.writeText(output, name);
        Wire.writeConstant(output, creation);
        entered++;
    }
}
