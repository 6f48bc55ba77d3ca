package dev.pileus.server.instances;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/// Passes TCP connections on to a server, and counts the bytes that come back. Beyond a limit it
/// passes nothing more, which holds a transfer half way.
final class MeteredProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicLong returned = new AtomicLong();
    private final long limit;

    /// @param address as `HOST:PORT`
    MeteredProxy(String address, long limit) throws IOException {
        this.limit = limit;
        var server = URI.create("https://" + address);
        Thread.startVirtualThread(() -> accept(server));
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    long returned() {
        return returned.get();
    }

    boolean isHolding() {
        return returned() > limit;
    }

    private void accept(URI server) {
        try {
            while (true) {
                var near = listener.accept();
                var far = new Socket(server.getHost(), server.getPort());
                sockets.addAll(List.of(near, far));
                Thread.startVirtualThread(() -> pass(near, far, new AtomicLong()));
                Thread.startVirtualThread(() -> pass(far, near, returned));
            }
        } catch (IOException closed) {
            // the test is over
        }
    }

    private void pass(Socket from, Socket to, AtomicLong count) {
        var buffer = new byte[1 << 16];
        try {
            for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
                if (count.addAndGet(read) > limit) {
                    return;
                }
                to.getOutputStream().write(buffer, 0, read);
            }
            to.close();
        } catch (IOException closed) {
            // both ends notice
        }
    }

    /// Breaks all connections.
    void cut() throws IOException {
        for (var socket : sockets) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
    }
}
