package dev.pileus.runtime.posix;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pileus.runtime.posix.EntryStatus.Version;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/// Tests many files for changes. Unlike [PathHandle#status(String)] it reuses its native memory,
/// whose allocation takes longer than the system call. One thread creates, uses and closes it.
public final class VersionProbe implements AutoCloseable {
    /// The size of the longest path that the kernel accepts, with its NUL, in bytes.
    private static final int PATH_MAX = 4096;

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment state = Libc.newState(arena);
    private final MemorySegment entry = arena.allocate(PATH_MAX);
    private final MemorySegment status = arena.allocate(EntryStatus.LENGTH, Long.BYTES);

    /// Returns whether a directory has an entry of the given name and version.
    public boolean hasVersion(PathHandle directory, String name, Version version)
            throws ErrnoException {
        entry.setString(0, PathHandle.checked(name), ISO_8859_1);
        try {
            Libc.STATX.callWith(
                    state,
                    directory.number(),
                    entry,
                    Fcntl.AT_SYMLINK_NOFOLLOW,
                    PathHandle.STATX_BASIC_STATS,
                    status);
        } catch (ErrnoException e) {
            if (e.errno() == ErrnoException.ENOENT) {
                return false;
            }
            throw e;
        }
        return EntryStatus.version(status).equals(version);
    }

    /// Returns the number of hard links of the entry that [#hasVersion] has found last.
    public int links() {
        return EntryStatus.links(status);
    }

    @Override
    public void close() {
        arena.close();
    }
}
