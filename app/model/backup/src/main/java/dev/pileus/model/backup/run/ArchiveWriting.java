package dev.pileus.model.backup.run;

import dev.pileus.base.TimeSlice;
import dev.pileus.model.archives.Decompression;
import dev.pileus.model.backup.store.ArchiveFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.function.LongConsumer;

/// Writes a download to a file in one pass. Methods return the unpacked size, or 0 if it is
/// unknown. They throw an [IOException] for a truncated or malformed download, and an
/// [UncheckedIOException] if the file cannot be written.
final class ArchiveWriting {

    private ArchiveWriting() {}

    /// Stores the server's bytes.
    ///
    /// @param progress receives the bytes downloaded so far
    static long copy(
            InputStream download, ArchiveFormat format, OutputStream file, LongConsumer progress)
            throws IOException {
        return format.readToEnd(new CopyingStream(download, new Sink(file), progress));
    }

    /// Stores the tarball that is in a download.
    ///
    /// @param progress receives the bytes stored so far
    static long unpack(InputStream download, OutputStream file, LongConsumer progress)
            throws IOException {
        try (var plain = Decompression.of(counted(download, _ -> {}))) {
            return copy(plain, ArchiveFormat.NONE, file, progress);
        }
    }

    /// Stores an export after a rewrite, which may leave the download's end unread.
    static long rewrite(
            InputStream download,
            SnapshotRewrite rewrite,
            ArchiveFormat format,
            OutputStream file,
            LongConsumer progress)
            throws IOException {
        try (var plain = Decompression.of(counted(download, progress));
                var sink = Sink.compressing(file, format)) {
            rewrite.copy(plain, sink);
            return sink.count;
        }
    }

    /// Returns a view of a download, which closing it leaves open.
    private static InputStream counted(InputStream download, LongConsumer progress) {
        return new CopyingStream(download, OutputStream.nullOutputStream(), progress);
    }

    /// Counts what is written, and makes a failure unchecked.
    private static final class Sink extends OutputStream {
        private final OutputStream target;
        private final TimeSlice slice = new TimeSlice();
        private long count;

        Sink(OutputStream target) {
            this.target = target;
        }

        static Sink compressing(OutputStream file, ArchiveFormat format) {
            try {
                return new Sink(LocalCompression.into(file, format));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void write(int one) {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            try {
                target.write(bytes, offset, length);
            } catch (IOException full) {
                throw new UncheckedIOException(full);
            }
            count += length;
            // Lets other virtual threads run, such as those that end a pause.
            slice.pauseIfSpent();
        }

        @Override
        public void close() {
            try {
                target.close();
            } catch (IOException full) {
                throw new UncheckedIOException(full);
            }
        }
    }

    /// Writes everything that is read or skipped to another stream.
    private static final class CopyingStream extends InputStream {
        private final InputStream source;
        private final OutputStream copy;
        private final LongConsumer progress;
        private long count;

        CopyingStream(InputStream source, OutputStream copy, LongConsumer progress) {
            this.source = source;
            this.copy = copy;
            this.progress = progress;
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int read = source.readNBytes(buffer, offset, length);
            copy.write(buffer, offset, read);
            count += read;
            progress.accept(count);
            return read == 0 && length > 0 ? -1 : read;
        }

        /// Skips nothing, so that a buffered reader goes on in whole buffers.
        @Override
        public long skip(long wanted) {
            return 0;
        }
    }
}
