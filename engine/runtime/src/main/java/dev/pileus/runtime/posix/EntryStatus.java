package dev.pileus.runtime.posix;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.MemorySegment;

/// All that `statx(2)` tells about a file of any type. Owners are the IDs on the disk.
///
/// @param mode the file type and permission bits
/// @param allocated the bytes that the file takes on the disk
/// @param represented the `dev_t` that a device node stands for
public record EntryStatus(
        int mode,
        int uid,
        int gid,
        long size,
        long allocated,
        int links,
        long represented,
        Timestamp accessed,
        Timestamp modified,
        Version version) {
    public static final int TYPE = 0170000;
    public static final int DIRECTORY = 0040000;
    public static final int REGULAR = 0100000;
    public static final int SYMLINK = 0120000;

    /// Size of `struct statx` in bytes; its layout is equal on all architectures.
    static final int LENGTH = 256;

    /// A `struct timespec`, whose range exceeds that of `Instant`.
    public record Timestamp(long seconds, int nanos) {}

    /// Identifies a file and its last change. No process can set the change time.
    public record Version(long device, long inode, Timestamp changed) {}

    static EntryStatus of(MemorySegment statx) {
        return new EntryStatus(
                Short.toUnsignedInt(statx.get(JAVA_SHORT, 28)),
                statx.get(JAVA_INT, 20),
                statx.get(JAVA_INT, 24),
                statx.get(JAVA_LONG, 40),
                statx.get(JAVA_LONG, 48) * 512,
                links(statx),
                device(statx, 128),
                time(statx, 64),
                time(statx, 112),
                version(statx));
    }

    static int links(MemorySegment statx) {
        return statx.get(JAVA_INT, 16);
    }

    static Version version(MemorySegment statx) {
        return new Version(device(statx, 136), statx.get(JAVA_LONG, 32), time(statx, 96));
    }

    private static Timestamp time(MemorySegment statx, int offset) {
        return new Timestamp(statx.get(JAVA_LONG, offset), statx.get(JAVA_INT, offset + 8));
    }

    /// Combines a major and a minor number as `makedev(3)` does.
    private static long device(MemorySegment statx, int offset) {
        var major = Integer.toUnsignedLong(statx.get(JAVA_INT, offset));
        var minor = Integer.toUnsignedLong(statx.get(JAVA_INT, offset + 4));
        return ((major & 0xfffff000L) << 32)
                | ((major & 0xfff) << 8)
                | ((minor & 0xffffff00L) << 12)
                | (minor & 0xff);
    }

    public int type() {
        return mode & TYPE;
    }
}
