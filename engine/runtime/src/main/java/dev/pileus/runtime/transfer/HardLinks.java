package dev.pileus.runtime.transfer;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pileus.runtime.posix.EntryStatus.Version;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Optional;

/// Remembers the first name of each file that has several, in native memory: a tree of backups has
/// millions of them. A hash table with linear probing. One thread creates, uses and closes it.
final class HardLinks implements AutoCloseable {
    /// The `long`s of a slot: [#origin], inode, and the offset of the path, which is 0 in a free
    /// slot and negative if the file was created in this pass.
    private static final int SLOT = 3;

    private final Arena arena = Arena.ofConfined();
    private long slots = 64;
    private MemorySegment table = arena.allocate(JAVA_LONG, slots * SLOT);
    private MemorySegment paths = arena.allocate(1 << 12);
    private long count;
    private long end = 1;

    /// The first path under which a transfer pass found a file with several hard links.
    ///
    /// @param created whether the receiver may have got a new file in this pass, to which it has no
    ///   links yet
    record FirstName(String path, boolean created) {}

    Optional<FirstName> find(Version file) {
        var offset = table.getAtIndex(JAVA_LONG, slot(origin(file), file.inode()) + 2);
        return offset == 0
                ? Optional.empty()
                : Optional.of(
                        new FirstName(paths.getString(Math.abs(offset), ISO_8859_1), offset < 0));
    }

    void add(Version file, FirstName first) {
        var length = first.path().length() + 1;
        if (end + length > paths.byteSize()) {
            paths = arena.allocate(2 * (end + length)).copyFrom(paths);
        }
        paths.setString(end, first.path(), ISO_8859_1);
        put(origin(file), file.inode(), first.created() ? -end : end);
        end += length;
        if (++count * 2 > slots) {
            grow();
        }
    }

    /// Combines a file's device and ctime, since a deleted file's inode number may be given to
    /// another file during a pass.
    private static long origin(Version file) {
        return (file.device() << 32)
                ^ (file.changed().seconds() * 1_000_000_000L + file.changed().nanos());
    }

    private void grow() {
        var old = table;
        slots *= 2;
        table = arena.allocate(JAVA_LONG, slots * SLOT);
        for (var at = 0L; at < old.byteSize() / Long.BYTES; at += SLOT) {
            var offset = old.getAtIndex(JAVA_LONG, at + 2);
            if (offset != 0) {
                put(old.getAtIndex(JAVA_LONG, at), old.getAtIndex(JAVA_LONG, at + 1), offset);
            }
        }
    }

    private void put(long device, long inode, long offset) {
        var at = slot(device, inode);
        table.setAtIndex(JAVA_LONG, at, device);
        table.setAtIndex(JAVA_LONG, at + 1, inode);
        table.setAtIndex(JAVA_LONG, at + 2, offset);
    }

    /// Returns the index of the slot that holds a file, or of the free one where it belongs.
    private long slot(long device, long inode) {
        for (var probe = ((inode + device) * 0x9e3779b97f4a7c15L) >>> 24; ; probe++) {
            var at = (probe & (slots - 1)) * SLOT;
            if (table.getAtIndex(JAVA_LONG, at + 2) == 0
                    || (table.getAtIndex(JAVA_LONG, at) == device
                            && table.getAtIndex(JAVA_LONG, at + 1) == inode)) {
                return at;
            }
        }
    }

    @Override
    public void close() {
        arena.close();
    }
}
