package dev.pileus.runtime.seccomp;

import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.runtime.posix.PacketSocket;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers the system calls that LXC monitors forward (`lxc.seccomp.notify.proxy`). The monitors
/// hold the kernel's listeners and reconnect, so interception outlives the daemon. Each container
/// has one connection and thread, and thus delays only its own calls. Thread-safe.
public final class SeccompServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SeccompServer.class);

    /// A monitor waits 30 s, and would take a later reply for that of its next call.
    private static final Duration LATEST_REPLY = Duration.ofSeconds(25);

    private final Path path;
    private final Set<PacketSocket> sockets = new HashSet<>();
    private boolean listening;

    public SeccompServer(Path path) {
        this.path = path;
    }

    /// Starts listening, unless it already does.
    public synchronized void listen() throws IOException {
        if (!listening) {
            var listener = PacketSocket.listen(path);
            listening = true;
            start(
                    listener,
                    () ->
                            Retry.every(Duration.ofSeconds(1))
                                    .uninterruptibly()
                                    .until(() -> accept(listener)));
        }
    }

    private synchronized void start(PacketSocket socket, Runnable work) {
        if (!listening) {
            socket.close();
            return;
        }
        sockets.add(socket);
        Thread.ofPlatform()
                .daemon()
                .name("seccomp")
                .start(() -> {
                    try (socket) {
                        work.run();
                    } finally {
                        forget(socket);
                    }
                });
    }

    private synchronized void forget(PacketSocket socket) {
        sockets.remove(socket);
    }

    private synchronized boolean isClosed(PacketSocket socket) {
        return !sockets.contains(socket);
    }

    /// Accepts connections until that fails, and returns whether the server has been closed.
    private boolean accept(PacketSocket listener) {
        try {
            while (true) {
                var monitor = listener.accept();
                start(monitor, () -> serve(monitor));
            }
        } catch (IOException e) {
            report(listener, e);
            return isClosed(listener);
        }
    }

    private void serve(PacketSocket monitor) {
        try {
            while (true) {
                try (var packet = monitor.receive()) {
                    if (!packet.bytes().hasRemaining()) {
                        return;
                    }
                    var deadline = Deadline.in(LATEST_REPLY);
                    var reply = new SyscallEmulation(new SeccompMessage(packet)).run();
                    if (deadline.passed()) {
                        throw new IOException("the container's file system answers too slowly");
                    }
                    monitor.send(reply);
                }
            }
        } catch (IOException | RuntimeException e) {
            report(monitor, e);
        }
    }

    private void report(PacketSocket socket, Exception failure) {
        if (!isClosed(socket)) {
            LOG.warn("Cannot answer an intercepted system call: {}", failure.toString());
        }
    }

    @Override
    public synchronized void close() {
        listening = false;
        sockets.forEach(PacketSocket::close);
        sockets.clear();
    }
}
