package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// An open file descriptor. Closing waits for the calls in progress, which are all short, so that
/// none uses a descriptor number that has been reused. Thread-safe.
public final class Descriptor implements AutoCloseable {
    /// The layout of `struct pollfd`, the argument of `poll(2)`.
    private static final MemoryLayout WAITING =
            MemoryLayout.structLayout(
                    ValueLayout.JAVA_INT, ValueLayout.JAVA_SHORT, ValueLayout.JAVA_SHORT);

    /// Number of bytes that a writable pipe accepts without blocking (`PIPE_BUF`).
    static final int ROOM = 4096;

    private static final int F_DUPFD_CLOEXEC = 1030;
    private static final long LONGEST_LINK = 4096;
    private static final int LISTING = 1 << 15;
    private static final short READABLE = 1;
    private static final short WRITABLE = 4;

    private final int number;
    private final ReentrantReadWriteLock use = new ReentrantReadWriteLock();
    private boolean closed;

    Descriptor(long number) {
        this.number = (int) number;
    }

    /// Connects to a Unix datagram socket, by its path or by `@` and its abstract name.
    public static Descriptor unixDatagramSocket(String name) throws IOException {
        return DatagramSockets.connect(name);
    }

    /// Opens a netlink socket that receives the messages of one multicast group.
    public static Descriptor netlinkSocket(int protocol, int group) throws IOException {
        return DatagramSockets.subscribe(protocol, group);
    }

    int number() {
        return number;
    }

    /// Returns the `/proc/self/fd` path, through which Java's file API reaches this same file even
    /// if it has been renamed or replaced.
    public Path path() {
        return Path.of("/proc/self/fd/" + number);
    }

    Descriptor duplicate() throws IOException {
        return new Descriptor(whileOpen(_ -> Libc.FCNTL.call(number, F_DUPFD_CLOEXEC, 0)));
    }

    /// Reopens the file without blocking on a file lease (`fcntl(2)`). While the result is open, no
    /// process can take a conflicting lease.
    ///
    /// @throws ErrnoException `EAGAIN` if another process holds a conflicting lease
    public Descriptor withoutLease(boolean writing) throws IOException {
        return new Descriptor(
                whileOpen(arena ->
                        Libc.OPEN.call(
                                arena.allocateFrom(path().toString()),
                                Fcntl.O_NONBLOCK
                                        | Fcntl.O_CLOEXEC
                                        | (writing ? Fcntl.O_WRONLY : 0))));
    }

    /// Waits up to the given milliseconds for data to read, or for the other end to close.
    public boolean isReadable(int millis) throws IOException {
        return is(READABLE, millis);
    }

    /// Returns whether the pipe or terminal accepts [#ROOM] bytes without blocking, or its other
    /// end is closed.
    boolean isWritable() throws IOException {
        return is(WRITABLE, 0);
    }

    private boolean is(short event, int millis) throws IOException {
        return whileOpen(arena -> {
            var waiting = arena.allocate(WAITING);
            waiting.set(ValueLayout.JAVA_INT, 0, number);
            waiting.set(ValueLayout.JAVA_SHORT, Integer.BYTES, event);
            return Libc.POLL.call(waiting, 1L, millis);
        })
                > 0;
    }

    /// Reads the available bytes into the buffer.
    ///
    /// @return the number of bytes read, 0 at end of file
    public int read(MemorySegment buffer) throws IOException {
        return (int) whileOpen(arena -> Libc.READ.call(number, buffer, buffer.byteSize()));
    }

    /// Writes up to [#ROOM] bytes.
    public void writeSome(ByteBuffer bytes) throws IOException {
        var count = Math.min(bytes.remaining(), ROOM);
        var written =
                whileOpen(arena -> {
                    var copy = arena.allocate(count);
                    copy.asByteBuffer().put(bytes.duplicate().limit(bytes.position() + count));
                    return Libc.WRITE.call(number, copy, copy.byteSize());
                });
        bytes.position(bytes.position() + Math.toIntExact(written));
    }

    /// Returns the target of this symbolic link, which was opened without following it.
    String target(Charset charset) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var text = arena.allocate(LONGEST_LINK + 1);
            whileOpen(
                    _ -> Libc.READLINKAT.call(number, arena.allocateFrom(""), text, LONGEST_LINK));
            return text.getString(0, charset);
        }
    }

    /// Sets the owner and group to host IDs, without following a symbolic link.
    void setOwner(int uid, int gid) throws IOException {
        whileOpen(arena ->
                Libc.FCHOWNAT.call(number, arena.allocateFrom(""), uid, gid, Fcntl.AT_EMPTY_PATH));
    }

    /// Reports the names in this directory, which was opened for reading, without `.` and `..`.
    void list(Charset charset, NameConsumer names) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var buffer = arena.allocate(LISTING, Long.BYTES);
            long length;
            while ((length = Libc.GETDENTS64.call(number, buffer, buffer.byteSize())) > 0) {
                for (var at = 0L; at < length; ) {
                    var name = buffer.getString(at + 19, charset);
                    if (!name.equals(".") && !name.equals("..")) {
                        names.accept(name);
                    }
                    at += Short.toUnsignedInt(buffer.get(ValueLayout.JAVA_SHORT, at + 16));
                }
            }
        }
    }

    interface NameConsumer {
        void accept(String name) throws IOException;
    }

    /// Runs a call while the descriptor cannot be closed, and retries it on `EINTR`.
    long whileOpen(Call call) throws IOException {
        use.readLock().lock();
        try (var arena = Arena.ofConfined()) {
            if (closed) {
                throw new IOException("it has been closed");
            }
            while (true) {
                try {
                    return call.run(arena);
                } catch (ErrnoException e) {
                    if (e.errno() != ErrnoException.EINTR) {
                        throw e;
                    }
                }
            }
        } finally {
            use.readLock().unlock();
        }
    }

    /// A system call that uses the descriptor number.
    @FunctionalInterface
    interface Call {
        long run(Arena arena) throws IOException;
    }

    @Override
    public void close() {
        use.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                Libc.CLOSE.call(number);
            }
        } catch (ErrnoException e) {
            // Ignores the error: the kernel releases the descriptor even if close fails.
        } finally {
            use.writeLock().unlock();
        }
    }
}
