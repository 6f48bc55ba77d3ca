package dev.pileus.runtime.guest;

import dev.pileus.api.ApiException;
import dev.pileus.base.DirectoryTree;
import dev.pileus.base.DurableFiles;
import dev.pileus.domain.guest.GuestApi;
import dev.pileus.runtime.FileModes;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps one socket per container, in a directory that only this container has mounted. The socket
/// thus identifies the caller, and its owner and mode admit only the container's root. Thread-safe.
public final class GuestSockets implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GuestSockets.class);
    private static final String SOCKET = "sock";
    private static final String OWNER = "unix:uid";

    /// The time that a connection has for its request and the response.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Path folder;
    private final GuestConnections connections;
    private final Map<String, ServerSocketChannel> listeners = new HashMap<>();

    /// Creates the sockets' manager, without touching any file.
    ///
    /// @param folder gets a directory for each container, named by its handle
    public GuestSockets(Path folder, GuestApi api) {
        this(folder, api, TIMEOUT);
    }

    GuestSockets(Path folder, GuestApi api, Duration timeout) {
        this.folder = folder;
        connections = new GuestConnections(api, timeout);
    }

    /// Creates and serves the socket of a container that is about to start.
    ///
    /// @param rootId the host's user ID of the container's root
    /// @throws ApiException 500 if that fails
    public synchronized void open(String handle, long rootId) {
        try {
            FileModes.createDirectory(folder, "rwx--x--x");
            FileModes.createDirectory(folder.resolve(handle), "rwxr-xr-x");
            listen(handle, (int) rootId);
        } catch (IOException e) {
            throw new ApiException(500, "Cannot create the guest socket: " + e.getMessage());
        }
    }

    /// Replaces the socket that an earlier daemon left to a running container, if there is one.
    public synchronized void resume(String handle) {
        var stale = folder.resolve(handle).resolve(SOCKET);
        try {
            if (Files.exists(stale, LinkOption.NOFOLLOW_LINKS)) {
                listen(
                        handle,
                        (Integer) Files.getAttribute(stale, OWNER, LinkOption.NOFOLLOW_LINKS));
            }
        } catch (IOException e) {
            LOG.error("{} has no guest socket until it is restarted: {}", handle, e.getMessage());
        }
    }

    /// Binds under a short name and moves the socket into place, since its final path may exceed
    /// the 108 bytes of a socket address.
    private void listen(String handle, int owner) throws IOException {
        stop(handle);
        var staged = folder.resolve(".s");
        Files.deleteIfExists(staged);
        var listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            listener.bind(UnixDomainSocketAddress.of(staged));
            FileModes.set(staged, "rw-------");
            Files.setAttribute(staged, OWNER, owner);
            DurableFiles.rename(staged, folder.resolve(handle).resolve(SOCKET));
        } catch (IOException e) {
            listener.close();
            throw e;
        }
        listeners.put(handle, listener);
        Thread.ofVirtual().name("guest-socket").start(() -> connections.accept(handle, listener));
    }

    /// Removes the socket of a container that has stopped, if it has one.
    public synchronized void close(String handle) {
        stop(handle);
        try {
            DirectoryTree.delete(folder.resolve(handle));
        } catch (IOException e) {
            LOG.warn("Cannot remove the guest socket of {}: {}", handle, e.getMessage());
        }
    }

    /// Stops serving all guest sockets. The socket files stay, so that the next daemon can
    /// [#resume] them.
    @Override
    public synchronized void close() {
        List.copyOf(listeners.keySet()).forEach(this::stop);
    }

    private void stop(String handle) {
        var listener = listeners.remove(handle);
        try {
            if (listener != null) {
                listener.close();
            }
        } catch (IOException e) {
            LOG.warn("Cannot close the guest socket of {}: {}", handle, e.getMessage());
        }
    }
}
