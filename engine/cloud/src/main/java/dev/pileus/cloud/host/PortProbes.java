package dev.pileus.cloud.host;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks that servers reach each other's TCP ports: listens on one server and connects from the
/// others. No data is sent. Thread-safe.
final class PortProbes {
    private static final Logger LOG = LoggerFactory.getLogger(PortProbes.class);
    private static final int CONNECT_MILLIS = 5000;

    private final IntFunction<InetSocketAddress> local;
    private final Duration patience;
    private final List<Listener> listeners = new ArrayList<>();

    private record Listener(ServerSocket socket, Thread thread) {}

    private record Target(String address, int port) {}

    /// Creates a port checker that listens on no port yet.
    ///
    /// @param local gives the address to listen on for a port
    /// @param patience how long the ports stay open at most
    PortProbes(IntFunction<InetSocketAddress> local, Duration patience) {
        this.local = local;
        this.patience = patience;
    }

    /// Closes the previous listeners, listens on the given ports, and returns the ports that could
    /// not be bound.
    synchronized List<Integer> listen(List<Integer> ports) {
        stop();
        var taken = new ArrayList<Integer>();
        for (int port : ports.stream().distinct().toList()) {
            var address = local.apply(port);
            try {
                var socket = new ServerSocket(port, 0, address.getAddress());
                listeners.add(new Listener(socket, Thread.startVirtualThread(() -> serve(socket))));
                CompletableFuture.delayedExecutor(patience.toMillis(), TimeUnit.MILLISECONDS)
                        .execute(() -> close(socket));
            } catch (IOException e) {
                taken.add(port);
            }
        }
        return taken;
    }

    /// Frees the ports before it returns: a socket stays bound until its `accept` has ended.
    synchronized void stop() {
        var stopped = List.copyOf(listeners);
        listeners.clear();
        stopped.forEach(listener -> close(listener.socket));
        join(stopped.stream().map(Listener::thread).toList());
    }

    private static void serve(ServerSocket socket) {
        try (socket) {
            while (!socket.isClosed()) {
                socket.accept().close();
            }
        } catch (IOException e) {
            LOG.debug("Port {} no longer accepts probes", socket.getLocalPort(), e);
        }
    }

    private static void close(ServerSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.warn("Cannot close port {}", socket.getLocalPort(), e);
        }
    }

    /// Connects to every port of every address, and returns, by address, the ports that did not
    /// accept the connection.
    static Map<String, List<Integer>> probe(List<String> addresses, List<Integer> ports) {
        Set<Target> open = ConcurrentHashMap.newKeySet();
        var threads = new ArrayList<Thread>();
        for (var address : addresses) {
            for (int port : ports) {
                threads.add(
                        Thread.startVirtualThread(() -> connect(new Target(address, port), open)));
            }
        }
        join(threads);
        var closed = new LinkedHashMap<String, List<Integer>>();
        for (var address : addresses) {
            var own = ports.stream().filter(port -> !open.contains(new Target(address, port)));
            closed.put(address, own.toList());
        }
        closed.values().removeIf(List::isEmpty);
        return closed;
    }

    private static void connect(Target target, Set<Target> open) {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            var address = InetAddress.ofLiteral(target.address);
            socket.connect(new InetSocketAddress(address, target.port), CONNECT_MILLIS);
            open.add(target);
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("Port {} of {} does not accept", target.port, target.address, e);
        }
    }

    private static void join(List<Thread> threads) {
        try {
            for (var thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            threads.forEach(Thread::interrupt);
            Thread.currentThread().interrupt();
            throw new CloudException(Notice.error("os.interrupted"), e);
        }
    }
}
