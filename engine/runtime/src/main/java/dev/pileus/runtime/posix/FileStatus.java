package dev.pileus.runtime.posix;

import dev.pileus.runtime.posix.MountView.DedicatedThread;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.time.Instant;

/// A file's metadata from `statx(2)`, with the owner as host IDs.
///
/// @param mode the file type and permission bits
/// @param size in bytes
public record FileStatus(
        int mode, long uid, long gid, long size, Instant accessed, Instant modified) {
    private static final int BASIC = 0x7ff;
    private static final int WITH_MOUNT = 0x1000;
    private static final int KIND = 0170000;
    private static final int LINK = 0120000;
    private static final int SOCKET = 0140000;
    private static final int STICKY = 01000;

    /// Size of `struct statx` in bytes, followed by its field offsets; equal on all architectures.
    private static final int LENGTH = 256;

    private static final int UID = 20;
    private static final int GID = 24;
    private static final int MODE = 28;
    private static final int INODE = 32;
    private static final int SIZE = 40;
    private static final int ACCESSED = 64;
    private static final int MODIFIED = 112;
    private static final int DEVICE = 136;
    private static final int MOUNT = 144;

    /// Reads the status of the file that a descriptor refers to.
    public static FileStatus of(Descriptor found) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var status = read(arena, found);
            return new FileStatus(
                    Short.toUnsignedInt(status.get(ValueLayout.JAVA_SHORT, MODE)),
                    Integer.toUnsignedLong(status.get(ValueLayout.JAVA_INT, UID)),
                    Integer.toUnsignedLong(status.get(ValueLayout.JAVA_INT, GID)),
                    status.get(ValueLayout.JAVA_LONG, SIZE),
                    time(status, ACCESSED),
                    time(status, MODIFIED));
        }
    }

    /// Identifies a file together with the mount through which it was reached.
    record Position(long mount, long device, long inode) {}

    static Position position(Descriptor found) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var status = read(arena, found);
            return new Position(
                    status.get(ValueLayout.JAVA_LONG, MOUNT),
                    status.get(ValueLayout.JAVA_LONG, DEVICE),
                    status.get(ValueLayout.JAVA_LONG, INODE));
        }
    }

    private static MemorySegment read(Arena arena, Descriptor found) throws IOException {
        var status = arena.allocate(LENGTH, Long.BYTES);
        found.whileOpen(inner ->
                Libc.STATX.call(
                        found.number(),
                        inner.allocateFrom(""),
                        Fcntl.AT_EMPTY_PATH,
                        BASIC | WITH_MOUNT,
                        status));
        return status;
    }

    boolean isLink() {
        return (mode & KIND) == LINK;
    }

    public boolean isSocket() {
        return (mode & KIND) == SOCKET;
    }

    boolean isSticky() {
        return (mode & STICKY) != 0;
    }

    private static Instant time(MemorySegment status, int offset) {
        return Instant.ofEpochSecond(
                status.get(ValueLayout.JAVA_LONG, offset),
                status.get(ValueLayout.JAVA_INT, offset + Long.BYTES));
    }

    /// The file system UID and GID with which files are created. On a file system owned by a
    /// container, the host's root is unmapped and cannot create files (`EOVERFLOW`).
    ///
    /// @param uid the user ID on the host
    /// @param gid the group ID on the host
    public record FileIdentity(long uid, long gid) {
        /// The UID and GID of the host's root user, for which a thread keeps its own IDs.
        public static final FileIdentity ROOT = new FileIdentity(0, 0);

        private static final int PR_SET_SECUREBITS = 28;

        /// `SECBIT_NO_SETUID_FIXUP`: keeps the thread's capabilities when its UID changes.
        private static final long NO_SETUID_FIXUP = 1 << 2;

        /// An operation that creates a file, directory or link.
        @FunctionalInterface
        public interface Making<T> {
            T make() throws IOException;
        }

        /// Runs an operation under this identity. Any identity but root gets a dedicated thread,
        /// because the file system UID and GID are per thread.
        public <T> T make(Making<T> making) throws IOException {
            if (equals(ROOT)) {
                return making.make();
            }
            return DedicatedThread.call(
                    "files-as-" + uid,
                    () -> {
                        assume();
                        return making.make();
                    });
        }

        /// Makes this UID and GID the effective ones of the current thread, which the peer of a
        /// Unix socket sees. The thread keeps its capabilities, and must end after its work. The
        /// system calls are made directly, since the C library would apply them to all threads.
        public void become() throws IOException {
            if (equals(ROOT)) {
                return;
            }
            long setresuid =
                    switch (System.getProperty("os.arch")) {
                        case "amd64" -> 117;
                        case "aarch64", "riscv64" -> 147;
                        default -> throw new ErrnoException("setresuid", ErrnoException.ENOSYS);
                    };
            var setresgid = setresuid + 2;
            Libc.PRCTL.call(PR_SET_SECUREBITS, NO_SETUID_FIXUP, 0L, 0L, 0L);
            Libc.SET_IDS.call(setresgid, -1, (int) gid, -1);
            Libc.SET_IDS.call(setresuid, -1, (int) uid, -1);
        }

        void assume() throws IOException {
            Libc.PRCTL.call(PR_SET_SECUREBITS, NO_SETUID_FIXUP, 0L, 0L, 0L);
            Libc.SETFSGID.call((int) gid);
            Libc.SETFSUID.call((int) uid);
        }
    }
}
