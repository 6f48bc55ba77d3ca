package dev.pileus.runtime.transfer;

import dev.pileus.runtime.posix.PathHandle;
import dev.pileus.runtime.transfer.TransferThread.Walk;
import dev.pileus.runtime.transfer.TreeIndex.Chunk;
import dev.pileus.runtime.transfer.TreeIndex.IndexReader;
import dev.pileus.runtime.transfer.TreeIndex.IndexWriter;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import org.jspecify.annotations.Nullable;

/// Compares regular files chunk by chunk with the receiver's copies during one transfer pass, and
/// sends the chunks that differ. The receiver writes them in place, so that unchanged chunks stay
/// shared with its snapshots.
final class ChunkComparison implements AutoCloseable {
    /// The digest of a chunk of zeros, of which preallocated journals and logs mostly consist.
    private static final Digest128 ZEROS = Digest128.of(new byte[Wire.CHUNK], Wire.CHUNK);

    private final DifferenceWriter difference;
    private final IndexWriter index;
    private final Walk beforeChunk;
    private final Arena arena = Arena.ofConfined();
    private final MemorySegment buffer = arena.allocate(Wire.CHUNK);
    private final byte[] bytes = new byte[Wire.CHUNK];

    /// Creates a comparison that writes changed chunks to `difference` and all digests to `index`.
    ///
    /// @param beforeChunk runs before each chunk is read; may throw to end the pass
    ChunkComparison(DifferenceWriter difference, IndexWriter index, Walk beforeChunk) {
        this.difference = difference;
        this.index = index;
        this.beforeChunk = beforeChunk;
    }

    /// Starts the comparison of one regular file.
    ///
    /// @param base the receiver's index, positioned at the file's chunks; null if it lacks the file
    FilePatch patch(String name, EntryMetadata metadata, @Nullable IndexReader base) {
        return new FilePatch(name, metadata, base);
    }

    @Override
    public void close() {
        arena.close();
    }

    /// The changes to one file. The receiver opens it only if there are any.
    final class FilePatch {
        private final String name;
        private final EntryMetadata metadata;
        private final @Nullable IndexReader base;
        private boolean opened;
        private long end = Long.MAX_VALUE;
        private @Nullable Chunk had;

        private FilePatch(String name, EntryMetadata metadata, @Nullable IndexReader base) {
            this.name = name;
            this.metadata = metadata;
            this.base = base;
        }

        /// Makes the receiver open the file and set its metadata.
        void open() throws IOException {
            if (!opened) {
                difference.open(name, base == null, metadata);
                opened = true;
            }
        }

        boolean isOpen() {
            return opened;
        }

        /// Reads a file, records its chunks in the index, and sends those that differ from the
        /// receiver's.
        ///
        /// @param sparse whether chunks of zeros are holes; in other files they keep their space
        void compare(PathHandle file, boolean sparse) throws IOException {
            advance();
            var size = metadata.size();
            try (var content = file.reading()) {
                var offset = 0L;
                while (offset < size) {
                    beforeChunk.run();
                    var number = offset / Wire.CHUNK;
                    var start = number * Wire.CHUNK;
                    var length = (int) Math.min(Wire.CHUNK, size - start);
                    var found = content.read(start, buffer.asSlice(0, length));
                    if (found < length) {
                        end = Math.min(end, start + found);
                    }
                    MemorySegment.copy(buffer, ValueLayout.JAVA_BYTE, 0, bytes, 0, length);
                    offset = start + length;
                    if (!sparse || !Wire.isZero(bytes, 0, length)) {
                        chunk(number, length, sparse);
                    } else if (offset < size) {
                        offset = content.nextData(offset);
                    }
                }
            }
            clearBefore(Long.MAX_VALUE);
            if (opened) {
                difference.closeFile();
            }
        }

        /// Returns the offset at which the file ended early; `Long.MAX_VALUE` if it did not.
        long end() {
            return end;
        }

        private void chunk(long number, int length, boolean sparse) throws IOException {
            clearBefore(number);
            var isZero = length == Wire.CHUNK && Wire.isZero(bytes, 0, length);
            var chunk = new Chunk(number, isZero ? ZEROS : Digest128.of(bytes, length));
            index.chunk(chunk);
            if (!chunk.equals(had)) {
                open();
                if (sparse && hasZeroPage(length)) {
                    difference.hole(number);
                }
                difference.data(number, bytes, length);
            }
            if (had != null && had.number() == number) {
                advance();
            }
        }

        private boolean hasZeroPage(int length) {
            for (var page = 0; page < length; page += Wire.PAGE) {
                if (Wire.isZero(bytes, page, Math.min(length, page + Wire.PAGE))) {
                    return true;
                }
            }
            return false;
        }

        /// Sends a hole for each of the receiver's chunks before `limit` that the sender's file
        /// lacks. Chunks beyond the end of the file are left to truncation.
        private void clearBefore(long limit) throws IOException {
            while (had != null && had.number() < limit) {
                var number = had.number();
                if (number < Math.ceilDiv(metadata.size(), Wire.CHUNK)) {
                    open();
                    difference.hole(number);
                }
                advance();
            }
        }

        private void advance() throws IOException {
            had = base == null ? null : base.chunk();
        }
    }
}
