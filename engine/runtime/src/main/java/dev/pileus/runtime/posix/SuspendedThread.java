package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;

/// A thread that waits in an intercepted system call (`seccomp_unotify(2)`).
///
/// @param directory its `/proc/PID`, which never refers to a later thread with that PID
/// @param memory its `/proc/PID/mem`
/// @param listener the descriptor that reported the call
/// @param call the ID of the notification
public record SuspendedThread(
        Descriptor directory, Descriptor memory, Descriptor listener, long call) {
    /// The directory argument that stands for the working directory.
    public static final int AT_FDCWD = -100;

    private static final long SECCOMP_IOCTL_NOTIF_ID_VALID = 0x4008_2102;
    private static final int PATH_MAX = 4096;

    public ThreadCredentials credentials() throws IOException {
        return ThreadCredentials.parse(
                Files.readString(directory.path().resolve("status"), StandardCharsets.ISO_8859_1));
    }

    /// Copies a C string from the thread's memory, with one byte per character.
    public String string(long address) throws IOException {
        var bytes = bytes(address, PATH_MAX);
        var end = bytes.indexOf(0);
        if (end < 0) {
            throw new ErrnoException("read", ErrnoException.ENAMETOOLONG);
        }
        return bytes.substring(0, end);
    }

    /// Copies up to `most` bytes from the thread's memory, with one byte per character.
    public String bytes(long address, long most) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var buffer = arena.allocate(most);
            var length =
                    memory.whileOpen(_ -> Libc.PREAD.call(memory.number(), buffer, most, address));
            return new String(
                    buffer.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE),
                    StandardCharsets.ISO_8859_1);
        }
    }

    /// Throws if a signal has ended the call, after which what was read may be unrelated to it.
    void requireWaiting() throws IOException {
        listener.whileOpen(arena ->
                Libc.IOCTL.call(
                        listener.number(),
                        SECCOMP_IOCTL_NOTIF_ID_VALID,
                        arena.allocateFrom(ValueLayout.JAVA_LONG, call)));
    }

    Descriptor root() throws IOException {
        return open("root");
    }

    /// Opens the file behind one of the thread's descriptors, or behind [#AT_FDCWD].
    Descriptor file(int descriptor) throws IOException {
        try {
            return open(descriptor == AT_FDCWD ? "cwd" : "fd/" + descriptor);
        } catch (ErrnoException e) {
            throw e.errno() == ErrnoException.ENOENT
                    ? new ErrnoException("open", ErrnoException.EBADF)
                    : e;
        }
    }

    private Descriptor open(String link) throws IOException {
        return RootDirectory.open(directory.number(), link, Fcntl.O_PATH, 0, 0);
    }
}
