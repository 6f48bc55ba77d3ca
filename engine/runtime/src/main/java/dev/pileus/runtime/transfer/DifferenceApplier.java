package dev.pileus.runtime.transfer;

import dev.pileus.runtime.posix.EntryStatus;
import dev.pileus.runtime.posix.ErrnoException;
import dev.pileus.runtime.posix.FileContent;
import dev.pileus.runtime.posix.PathHandle;
import dev.pileus.runtime.transfer.DifferenceWriter.Creation;
import dev.pileus.runtime.transfer.DifferenceWriter.Step;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Applies a stream of changes to the receiver's directory tree. No stream can make it touch
/// anything outside the tree: it works on single names below open directories, and checks the type
/// of each file that it opens.
final class DifferenceApplier {
    private static final Step[] STEPS = Step.values();
    private static final Creation[] CREATIONS = Creation.values();

    private final Wire.Input input;
    private final PathHandle root;
    private final Target target;
    private final MemorySegment buffer;
    private final byte[] bytes = new byte[Wire.CHUNK];
    private final SortedListing listing = new SortedListing();

    /// The path components from the tree's root to the entry being changed.
    private final List<String> path = new ArrayList<>();

    /// The kinds of tree that a difference is applied to.
    enum Target {
        PLAIN,
        /// A tree whose root keeps its own metadata.
        INSTANCE,
        /// A tree that shares its files with another, so that they must not be changed in place.
        LINKS
    }

    private DifferenceApplier(Wire.Input input, PathHandle root, Target target, Arena arena) {
        this.target = target;
        this.input = input;
        this.root = root;
        this.buffer = arena.allocate(Wire.CHUNK);
    }

    /// Applies a difference and syncs the file system.
    static void apply(Path folder, InputStream stream, Target target) throws IOException {
        try (var root = PathHandle.at(folder);
                var arena = Arena.ofConfined()) {
            new DifferenceApplier(
                            new Wire.Input(stream, DifferenceWriter.MAGIC), root, target, arena)
                    .run();
            root.syncFileSystem();
        }
    }

    private void run() throws IOException {
        try {
            if (step() != Step.ENTER || !Wire.readText(input).isEmpty()) {
                throw Wire.damaged();
            }
            if (Wire.readConstant(input, CREATIONS) != Creation.NONE) {
                empty(root, 0);
            }
            var metadata = fill(root);
            if (target != Target.INSTANCE) {
                metadata.applyTo(root);
            }
        } catch (IOException e) {
            var local = e instanceof ErrnoException || e.getCause() instanceof ErrnoException;
            throw local ? TreeFailure.at("/" + String.join("/", path), e) : e;
        }
        input.end();
    }

    private Step step() throws IOException {
        while (!Thread.currentThread().isInterrupted()) {
            var step = Wire.readConstant(input, STEPS);
            if (step != Step.NOTHING) {
                return step;
            }
        }
        throw new InterruptedIOException("the transfer was cancelled");
    }

    /// Applies the steps for the entries of one directory, and returns the directory's new
    /// metadata.
    private EntryMetadata fill(PathHandle directory) throws IOException {
        Wire.checkDepth(path.size());
        for (var step = step(); step != Step.LEAVE; step = step()) {
            var name = Wire.readText(input);
            path.add(name);
            switch (step) {
                case ENTER -> enter(directory, name);
                case REMOVE -> remove(directory, name, 0);
                case OPEN -> regular(directory, name);
                case SPECIAL -> special(directory, name);
                case LINK -> link(directory, name, Wire.readText(input));
                case NOTHING, LEAVE, DATA, HOLE, CLOSE -> throw Wire.damaged();
            }
            path.removeLast();
        }
        return metadata(EntryStatus.DIRECTORY);
    }

    private void enter(PathHandle parent, String name) throws IOException {
        var creation = Wire.readConstant(input, CREATIONS);
        if (creation != Creation.NONE) {
            remove(parent, name, 0);
            if (creation == Creation.SUBVOLUME && root.isSubvolume()) {
                parent.makeSubvolume(name);
            } else {
                parent.makeDirectory(name);
            }
        }
        try (var directory = open(parent, name, EntryStatus.DIRECTORY)) {
            directory.setReadOnly(false);
            var metadata = fill(directory);
            metadata.applyTo(directory);
            if (metadata.isReadOnlySubvolume()) {
                directory.setReadOnly(true);
            }
        }
    }

    private void regular(PathHandle directory, String name) throws IOException {
        if (input.readBoolean()) {
            remove(directory, name, 0);
            directory.makeNode(name, EntryStatus.REGULAR, 0);
        } else if (target == Target.LINKS) {
            unshare(directory, name);
        }
        var metadata = metadata(EntryStatus.REGULAR);
        try (var file = open(directory, name, EntryStatus.REGULAR)) {
            try (var content = file.writing()) {
                patch(content);
                if (file.status().size() != metadata.size()) {
                    content.truncate(metadata.size());
                }
            }
            metadata.applyTo(file);
        }
    }

    /// Replaces a file with a copy of its data and holes.
    private void unshare(PathHandle directory, String name) throws IOException {
        try (var shared = open(directory, name, EntryStatus.REGULAR);
                var from = shared.reading()) {
            var status = shared.status();
            directory.remove(name, false);
            directory.makeNode(name, EntryStatus.REGULAR, 0);
            try (var file = open(directory, name, EntryStatus.REGULAR);
                    var to = file.writing()) {
                var sparse = status.allocated() < status.size();
                for (var offset = 0L; offset < status.size(); ) {
                    var length = (int) Math.min(Wire.CHUNK, status.size() - offset);
                    from.read(offset, buffer.asSlice(0, length));
                    if (sparse) {
                        MemorySegment.copy(buffer, ValueLayout.JAVA_BYTE, 0, bytes, 0, length);
                        writeSparsely(to, offset, length);
                        offset = from.nextData(offset + length);
                    } else {
                        to.write(offset, buffer.asSlice(0, length));
                        offset += length;
                    }
                }
            }
        }
    }

    private void patch(FileContent content) throws IOException {
        var hole = -1L;
        for (var step = step(); step != Step.CLOSE; step = step()) {
            var offset = input.readLong() * Wire.CHUNK;
            if (step == Step.HOLE) {
                content.clear(offset, Wire.CHUNK);
                hole = offset;
            } else if (step == Step.DATA) {
                var length = Wire.readCount(input, Wire.CHUNK);
                input.readFully(bytes, 0, length);
                MemorySegment.copy(bytes, 0, buffer, ValueLayout.JAVA_BYTE, 0, length);
                if (offset == hole) {
                    writeSparsely(content, offset, length);
                } else {
                    content.write(offset, buffer.asSlice(0, length));
                }
            } else {
                throw Wire.damaged();
            }
        }
    }

    /// Writes the buffer into a hole, without its pages of zeros.
    private void writeSparsely(FileContent content, long offset, int length) throws IOException {
        var start = 0;
        for (var page = 0; page < length; page += Wire.PAGE) {
            var end = Math.min(length, page + Wire.PAGE);
            if (Wire.isZero(bytes, page, end)) {
                content.write(offset + start, buffer.asSlice(start, page - start));
                start = end;
            }
        }
        content.write(offset + start, buffer.asSlice(start, length - start));
    }

    private void special(PathHandle directory, String name) throws IOException {
        var metadata = EntryMetadata.read(input);
        remove(directory, name, 0);
        if (metadata.type() == EntryStatus.SYMLINK) {
            directory.makeSymlink(name, metadata.target());
        } else {
            directory.makeNode(name, metadata.type(), metadata.device());
        }
        try (var file = open(directory, name, metadata.type())) {
            metadata.applyTo(file);
        }
    }

    private void link(PathHandle directory, String name, String first) throws IOException {
        var names = List.of(first.split("/", -1));
        if (names.size() < 2) {
            throw Wire.damaged();
        }
        Wire.checkDepth(names.size() - 2);
        remove(directory, name, 0);
        link(directory, name, root, names.subList(1, names.size()));
    }

    private static void link(PathHandle directory, String name, PathHandle from, List<String> rest)
            throws IOException {
        if (rest.size() == 1) {
            directory.makeLink(name, from, rest.getFirst());
            return;
        }
        try (var below = open(from, rest.getFirst(), EntryStatus.DIRECTORY)) {
            link(directory, name, below, rest.subList(1, rest.size()));
        }
    }

    private EntryMetadata metadata(int type) throws IOException {
        var metadata = EntryMetadata.read(input);
        if (metadata.type() != type) {
            throw Wire.damaged();
        }
        return metadata;
    }

    private static PathHandle open(PathHandle directory, String name, int type) throws IOException {
        var file = directory.child(name);
        try {
            if (file.status().type() != type) {
                throw new IOException("a file has another type than the sender expects");
            }
            return file;
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /// Deletes a file or a directory tree, if it exists.
    private void remove(PathHandle directory, String name, int depth) throws IOException {
        var status = directory.status(name);
        if (status.isEmpty()) {
            return;
        }
        var isDirectory = status.get().type() == EntryStatus.DIRECTORY;
        if (isDirectory) {
            try (var below = open(directory, name, EntryStatus.DIRECTORY)) {
                below.setReadOnly(false);
                empty(below, depth + 1);
            }
        }
        directory.remove(name, isDirectory);
    }

    private void empty(PathHandle directory, int depth) throws IOException {
        Wire.checkDepth(depth);
        listing.each(directory, name -> remove(directory, name, depth));
    }
}
