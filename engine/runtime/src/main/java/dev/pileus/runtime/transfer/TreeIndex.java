package dev.pileus.runtime.transfer;

import dev.pileus.runtime.posix.EntryStatus.Timestamp;
import dev.pileus.runtime.posix.EntryStatus.Version;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/// The format that describes a tree, beginning with its root. A directory is followed by its
/// entries in the order of their names and then by [Kind#END]; a regular file by the digests of its
/// chunks.
final class TreeIndex {
    private static final int MAGIC = 0x504c4958;
    private static final long NO_MORE_CHUNKS = -1;

    /// The placeholder version that forces the next pass to read a file again; it matches no real
    /// file.
    static final Version UNKNOWN = new Version(0, 0, new Timestamp(0, -1));

    /// The placeholder version of a directory that is a btrfs subvolume. On the root, it says that
    /// the tree can hold subvolumes.
    static final Version SUBVOLUME = new Version(0, 1, UNKNOWN.changed());

    private TreeIndex() {}

    /// The kinds of entry in an index. Their ordinals are part of the wire format.
    enum Kind {
        END,
        DIRECTORY,
        FILE,
        /// A symbolic link, pipe, socket or device node.
        SPECIAL,
        /// A hard link to a file that is listed earlier in the index.
        LINK
    }

    /// The index entry of one file, directory or link.
    ///
    /// @param digest of the [EntryMetadata], or of the first name's path for a [Kind#LINK]
    /// @param version the device, inode and ctime, which prove the file unchanged while they stay
    ///   the same; may be [#UNKNOWN]
    record Entry(Kind kind, String name, Digest128 digest, Version version) {
        boolean isSubvolume() {
            return version.equals(SUBVOLUME);
        }
    }

    /// The position and digest of one chunk of a file's data. Holes are not listed.
    record Chunk(long number, Digest128 digest) {}

    static final class IndexWriter {
        private final Wire.Output output;

        IndexWriter(OutputStream stream) throws IOException {
            output = new Wire.Output(stream, MAGIC);
        }

        void entry(Entry entry) throws IOException {
            Wire.writeConstant(output, entry.kind());
            Wire.writeText(output, entry.name());
            entry.digest().write(output);
            output.writeLong(entry.version().device());
            output.writeLong(entry.version().inode());
            Wire.writeTime(output, entry.version().changed());
        }

        void chunk(Chunk chunk) throws IOException {
            output.writeLong(chunk.number());
            chunk.digest().write(output);
        }

        void endFile() throws IOException {
            output.writeLong(NO_MORE_CHUNKS);
        }

        void endDirectory() throws IOException {
            Wire.writeConstant(output, Kind.END);
        }

        void flush() throws IOException {
            output.flush();
        }

        void end() throws IOException {
            output.end();
        }
    }

    static final class IndexReader {
        private static final Kind[] KINDS = Kind.values();

        private final Wire.Input input;
        private final LongUnaryOperator devices;

        /// Opens an index.
        ///
        /// @param devices maps the recorded device of a file to the one that it has now
        IndexReader(InputStream stream, LongUnaryOperator devices) throws IOException {
            this.devices = devices;
            input = new Wire.Input(stream, MAGIC);
        }

        /// Reads the first entry of the index, which must be the root directory.
        Entry root() throws IOException {
            var root = entry();
            if (root == null || root.kind() != Kind.DIRECTORY) {
                throw Wire.damaged();
            }
            return root;
        }

        /// Reads the next entry of the current directory; null after its last one.
        @Nullable Entry entry() throws IOException {
            var kind = Wire.readConstant(input, KINDS);
            if (kind == Kind.END) {
                return null;
            }
            return new Entry(kind, Wire.readText(input), Digest128.read(input), version());
        }

        private Version version() throws IOException {
            var device = input.readLong();
            return new Version(
                    device == UNKNOWN.device() ? device : devices.applyAsLong(device),
                    input.readLong(),
                    Wire.readTime(input));
        }

        /// Reads the next chunk of the current file; null after its last one.
        @Nullable Chunk chunk() throws IOException {
            var number = input.readLong();
            return number == NO_MORE_CHUNKS ? null : new Chunk(number, Digest128.read(input));
        }

        /// Skips the chunks or the descendants of the entry that was read last.
        void skip(Entry entry) throws IOException {
            var depth = 0L;
            for (var next = entry; ; next = entry()) {
                if (next == null) {
                    depth--;
                } else if (next.kind() == Kind.DIRECTORY) {
                    depth++;
                } else if (next.kind() == Kind.FILE) {
                    skipChunks();
                }
                if (depth == 0) {
                    return;
                }
            }
        }

        private void skipChunks() throws IOException {
            while (input.readLong() != NO_MORE_CHUNKS) {
                Digest128.read(input);
            }
        }

        void end() throws IOException {
            input.end();
        }
    }
}
