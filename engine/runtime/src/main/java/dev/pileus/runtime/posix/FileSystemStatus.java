package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;

/// The magic number and mount flags of a file's file system, from `statfs(2)`.
public record FileSystemStatus(long kind, long flags) {
    /// Buffer size in bytes; larger than `struct statfs` on every architecture.
    private static final int LENGTH = 256;

    private static final int FLAGS = 80;
    private static final long ST_NODEV = 4;
    private static final long TMPFS = 0x0102_1994;

    public static FileSystemStatus of(Descriptor found) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var status = arena.allocate(LENGTH, Long.BYTES);
            found.whileOpen(_ -> Libc.FSTATFS.call(found.number(), status));
            return new FileSystemStatus(
                    status.get(ValueLayout.JAVA_LONG, 0), status.get(ValueLayout.JAVA_LONG, FLAGS));
        }
    }

    public boolean isTmpfs() {
        return kind == TMPFS;
    }

    public boolean isNodev() {
        return (flags & ST_NODEV) != 0;
    }
}
