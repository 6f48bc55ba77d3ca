package dev.pileus.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Free ports of 127.0.0.1 below the kernel's range for outgoing connections (32768 and up on
/// Linux): a port from that range could be taken by any connection while its daemon is stopped.
/// Parallel test JVMs each use their own range and cycle through it rather than repeat a port,
/// since a daemon does not bind its port immediately.
public final class FreePorts {
    private static final int LOWEST = 10_000;
    private static final int HIGHEST = 32_000;
    private static final int RANGE = 1_000;

    /// The socket bound to the first port of this JVM's port range. It stays open, so that no other
    /// JVM takes the range.
    private static final ServerSocket CLAIM = claim();

    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(RANGE));

    private FreePorts() {}

    /// Returns the next port of this JVM's range that is not bound at the moment.
    public static int free() {
        while (true) {
            int port = CLAIM.getLocalPort() + Math.floorMod(NEXT.getAndIncrement(), RANGE);
            if (isFree(port)) {
                return port;
            }
        }
    }

    private static ServerSocket claim() {
        return IntStream.iterate(LOWEST, first -> first < HIGHEST, first -> first + RANGE)
                .mapToObj(FreePorts::open)
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("All ranges of ports are taken"));
    }

    private static boolean isFree(int port) {
        var socket = open(port);
        socket.ifPresent(FreePorts::close);
        return socket.isPresent();
    }

    private static Optional<ServerSocket> open(int port) {
        try {
            return Optional.of(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        } catch (BindException taken) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot look for a free port", e);
        }
    }

    private static void close(ServerSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot look for a free port", e);
        }
    }
}
