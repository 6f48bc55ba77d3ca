package dev.pileus.runtime.posix;

import java.io.IOException;
import java.nio.file.Path;

/// The network namespace of a process. It stays valid if the PID is reused, and exists until it is
/// closed. A socket belongs to the namespace of the thread that created it, wherever it is used.
public final class NetworkNamespace implements AutoCloseable {
    private static final int CLONE_NEWNET = 0x4000_0000;

    private final Descriptor namespace;

    private NetworkNamespace(Descriptor namespace) {
        this.namespace = namespace;
    }

    public static NetworkNamespace of(long process) throws IOException {
        return new NetworkNamespace(
                MountView.open(Path.of("/proc", Long.toString(process), "ns", "net")));
    }

    /// Returns the path by which other processes reach the namespace while it is open.
    public Path path() {
        return Path.of(
                "/proc/%d/fd/%d".formatted(ProcessHandle.current().pid(), namespace.number()));
    }

    /// Moves the current thread into the namespace. It must be a platform thread that starts no
    /// other thread and ends after its work.
    public void enter() throws IOException {
        namespace.whileOpen(arena -> Libc.SETNS.call(namespace.number(), CLONE_NEWNET));
    }

    @Override
    public void close() {
        namespace.close();
    }
}
