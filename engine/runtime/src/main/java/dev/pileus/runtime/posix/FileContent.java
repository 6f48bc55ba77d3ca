package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// The bytes and holes of an open regular file. Buffers are native memory.
public final class FileContent implements AutoCloseable {
    private static final int SEEK_DATA = 3;

    /// The `fallocate(2)` mode that punches a hole: `FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE`.
    private static final int PUNCH_HOLE = 3;

    private final Descriptor file;

    FileContent(Descriptor file) {
        this.file = file;
    }

    /// Returns the first offset from the given one on that is not in a hole; `Long.MAX_VALUE` if
    /// there is none.
    public long nextData(long offset) throws IOException {
        try {
            return file.whileOpen(_ -> Libc.LSEEK.call(file.number(), offset, SEEK_DATA));
        } catch (ErrnoException e) {
            return switch (e.errno()) {
                case ErrnoException.ENXIO -> Long.MAX_VALUE;
                case ErrnoException.EINVAL, ErrnoException.EOPNOTSUPP -> offset;
                default -> throw e;
            };
        }
    }

    /// Fills a buffer, with zeros beyond the end of the file.
    ///
    /// @return the number of bytes that the file had
    public long read(long offset, MemorySegment buffer) throws IOException {
        for (var done = 0L; done < buffer.byteSize(); ) {
            var rest = buffer.asSlice(done);
            var at = offset + done;
            var count =
                    file.whileOpen(_ -> Libc.PREAD.call(file.number(), rest, rest.byteSize(), at));
            if (count == 0) {
                rest.fill((byte) 0);
                return done;
            }
            done += count;
        }
        return buffer.byteSize();
    }

    public void write(long offset, MemorySegment buffer) throws IOException {
        for (var done = 0L; done < buffer.byteSize(); ) {
            var rest = buffer.asSlice(done);
            var at = offset + done;
            done += file.whileOpen(_ -> Libc.PWRITE.call(file.number(), rest, rest.byteSize(), at));
        }
    }

    /// Makes a range a hole, or writes zeros where the file system has no holes.
    public void clear(long offset, long length) throws IOException {
        try {
            file.whileOpen(_ -> Libc.FALLOCATE.call(file.number(), PUNCH_HOLE, offset, length));
        } catch (ErrnoException e) {
            if (e.errno() != ErrnoException.EOPNOTSUPP) {
                throw e;
            }
            try (var arena = Arena.ofConfined()) {
                write(offset, arena.allocate(length));
            }
        }
    }

    public void truncate(long size) throws IOException {
        file.whileOpen(_ -> Libc.FTRUNCATE.call(file.number(), size));
    }

    @Override
    public void close() {
        file.close();
    }
}
