package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;

/// The master end of a pseudoterminal: writes are the programs' keyboard input, and reads return
/// their output. Closing it hangs up the terminal, and the kernel sends SIGHUP to the session that
/// it controls.
public final class Pty implements AutoCloseable {
    private static final long TIOCSWINSZ = 0x5414;
    private static final int LONGEST_NAME = 64;

    /// `struct winsize`: rows, columns, and two unused fields.
    private static final MemoryLayout SIZE = MemoryLayout.sequenceLayout(4, ValueLayout.JAVA_SHORT);

    private final Descriptor end;
    private final String name;

    private Pty(Descriptor end, String name) {
        this.end = end;
        this.name = name;
    }

    /// Opens a pseudoterminal. It does not become the daemon's controlling terminal, even if the
    /// daemon is a session leader.
    public static Pty open(int columns, int rows) throws IOException {
        var end =
                new Descriptor(
                        Libc.POSIX_OPENPT.call(
                                Fcntl.O_RDWR
                                        | Fcntl.O_NOCTTY
                                        | Fcntl.O_NONBLOCK
                                        | Fcntl.O_CLOEXEC));
        try (var arena = Arena.ofConfined()) {
            Libc.GRANTPT.call(end.number());
            Libc.UNLOCKPT.call(end.number());
            var name = arena.allocate(LONGEST_NAME);
            Libc.PTSNAME_R.callForError(end.number(), name, name.byteSize());
            var pty = new Pty(end, name.getString(0, StandardCharsets.US_ASCII));
            pty.resize(columns, rows);
            return pty;
        } catch (IOException e) {
            end.close();
            throw e;
        }
    }

    /// Sets the window size; the kernel notifies the foreground programs with SIGWINCH.
    public void resize(int columns, int rows) throws IOException {
        end.whileOpen(arena -> {
            var size = arena.allocate(SIZE);
            size.setAtIndex(ValueLayout.JAVA_SHORT, 0, (short) rows);
            size.setAtIndex(ValueLayout.JAVA_SHORT, 1, (short) columns);
            return Libc.IOCTL.call(end.number(), TIOCSWINSZ, size);
        });
    }

    /// Returns the path of the slave end, such as `/dev/pts/3`.
    String name() {
        return name;
    }

    Descriptor end() {
        return end;
    }

    @Override
    public void close() {
        end.close();
    }
}
