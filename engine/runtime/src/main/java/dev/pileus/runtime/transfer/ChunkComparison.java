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
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Compares the contents of the regular files of one pass, and sends the chunks that the receiver
/// lacks. It writes them in place, so that the others stay shared with its snapshots.
final class ChunkComparison implements AutoCloseable {
    private static final byte[] ZEROS = new byte[Wire.CHUNK];

    private final DifferenceWriter difference;
    private final IndexWriter index;
    private final Walk beforeChunk;
    private final Arena arena = Arena.ofConfined();
    private final MemorySegment buffer = arena.allocate(Wire.CHUNK);
    private final byte[] bytes = new byte[Wire.CHUNK];

    /// @param beforeChunk may throw to end the pass
    ChunkComparison(DifferenceWriter difference, IndexWriter index, Walk beforeChunk) {
        this.difference = difference;
        this.index = index;
        this.beforeChunk = beforeChunk;
    }

    /// Begins a file.
    ///
    /// @param base at the chunks that the receiver has; null if it lacks the file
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
                    content.read(start, buffer.asSlice(0, length));
                    MemorySegment.copy(buffer, ValueLayout.JAVA_BYTE, 0, bytes, 0, length);
                    offset = start + length;
                    if (!sparse || !Arrays.equals(bytes, 0, length, ZEROS, 0, length)) {
                        chunk(number, length);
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

        private void chunk(long number, int length) throws IOException {
            clearBefore(number);
            var chunk = new Chunk(number, Digest128.of(bytes, length));
            index.chunk(chunk);
            if (!chunk.equals(had)) {
                open();
                difference.data(number, bytes, length);
            }
            if (had != null && had.number() == number) {
                advance();
            }
        }

        /// Clears the receiver's chunks that have become holes. Truncation removes those beyond the
        /// end.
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
