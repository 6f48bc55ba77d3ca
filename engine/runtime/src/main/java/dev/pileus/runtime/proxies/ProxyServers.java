package dev.pileus.runtime.proxies;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.Pids;
import dev.pileus.domain.proxies.ProxyAddress.Ports;
import dev.pileus.domain.proxies.ProxyDevice;
import dev.pileus.runtime.files.SocketFiles;
import dev.pileus.runtime.posix.ErrnoException;
import dev.pileus.runtime.posix.NetworkNamespace;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// The open proxy devices of this member's containers. They live in the daemon, and end with it.
/// Thread-safe, if the calls for one container come one at a time.
public final class ProxyServers {
    private final Pids pids;
    private final Map<Key, OpenProxy> open = new ConcurrentHashMap<>();
    private volatile boolean shutDown;

    private record Key(String handle, String device) {}

    private record OpenProxy(Closeable relay, ProxySide container) {}

    public ProxyServers(Pids pids) {
        this.pids = pids;
    }

    /// Starts listening for a device.
    ///
    /// @throws ApiException 400 if the container has stopped or the address cannot be used
    public void open(String handle, ProxyDevice device) {
        close(handle, device.name());
        try {
            var container = container(handle);
            try {
                open.put(
                        new Key(handle, device.name()),
                        new OpenProxy(relay(device, container), container));
            } catch (IOException | RuntimeException e) {
                container.close();
                throw e;
            }
        } catch (ErrnoException e) {
            throw failed(device, e.words());
        } catch (IOException | InvalidPathException e) {
            throw failed(device, String.valueOf(e.getMessage()));
        } catch (UnsupportedAddressTypeException | UnsupportedOperationException e) {
            throw failed(device, "the host has no IPv6");
        }
        if (shutDown) {
            close(handle);
        }
    }

    private ProxySide container(String handle) throws IOException {
        var process = pids.pid(handle).orElseThrow(ProxyServers::stopped);
        // Tracks the container's init by ProcessHandle, which unlike a PID cannot match a later
        // process.
        var init = ProcessHandle.of(process).orElseThrow(ProxyServers::stopped);
        var files =
                SocketFiles.of(
                        process,
                        () -> {
                            if (!init.isAlive()) {
                                throw stopped();
                            }
                        });
        var network = NetworkNamespace.of(process);
        if (!pids.pid(handle).equals(OptionalLong.of(process))) {
            network.close();
            throw stopped();
        }
        return new ProxySide(files, network);
    }

    private static Closeable relay(ProxyDevice device, ProxySide container) throws IOException {
        var host = new ProxySide(SocketFiles.below(Path.of("/")), null);
        return device.listensInside()
                ? relay(device, container, host)
                : relay(device, host, container);
    }

    static Closeable relay(ProxyDevice device, ProxySide listening, ProxySide connecting)
            throws IOException {
        return device.listen() instanceof Ports ports
                        && device.connect() instanceof Ports target
                        && ports.isUdp()
                ? DatagramRelay.open(ports, listening, target, connecting)
                : StreamRelay.open(device, listening, connecting);
    }

    /// Closes one proxy device of a container, if it is open.
    public void close(String handle, String device) {
        close(new Key(handle, device)::equals);
    }

    /// Closes all proxy devices of one container.
    public void close(String handle) {
        close(key -> key.handle.equals(handle));
    }

    /// Closes all proxy devices, including those that are still being opened.
    public void shutDown() {
        shutDown = true;
        close(key -> true);
    }

    private void close(Predicate<Key> selected) {
        for (var key : List.copyOf(open.keySet())) {
            var proxy = selected.test(key) ? open.remove(key) : null;
            if (proxy != null) {
                ProxySide.closeQuietly(proxy.relay);
                proxy.container.close();
            }
        }
    }

    private static IOException stopped() {
        return new IOException("the instance has stopped");
    }

    private static ApiException failed(ProxyDevice device, String why) {
        return new ApiException(
                400,
                "Failed to start device \"%s\": cannot listen %s: %s"
                        .formatted(
                                device.name(),
                                device.listensInside() ? "in the instance" : "on the host",
                                why));
    }
}
