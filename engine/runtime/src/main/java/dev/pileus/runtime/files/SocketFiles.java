package dev.pileus.runtime.files;

import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.domain.proxies.ProxyAddress.SocketPath;
import dev.pileus.domain.proxies.ProxyDevice.SocketAccess;
import dev.pileus.runtime.posix.Descriptor;
import dev.pileus.runtime.posix.ErrnoException;
import dev.pileus.runtime.posix.FileStatus;
import dev.pileus.runtime.posix.FileStatus.FileIdentity;
import dev.pileus.runtime.posix.KernelFiles;
import dev.pileus.runtime.posix.RootDirectory;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/// Binds and connects Unix sockets by their paths in a container, or on the host. A path is
/// resolved within the container's root file system or a given host directory, with the rights of
/// the root user there. The socket call then uses the resulting file descriptor, so swapping in a
/// symbolic link meanwhile has no effect. A container can block these calls indefinitely.
public final class SocketFiles {
    private final Path root;
    private final FileOwners owners;
    private final Check unchanged;

    /// A check that throws if `/proc/PID/root` may no longer be the container's root directory,
    /// because the PID may have been reused.
    @FunctionalInterface
    public interface Check {
        void run() throws IOException;
    }

    private SocketFiles(Path root, FileOwners owners, Check unchanged) {
        this.root = root;
        this.owners = owners;
        this.unchanged = unchanged;
    }

    /// Returns access to the Unix sockets below a host directory, without ID mapping.
    public static SocketFiles below(Path root) {
        return new SocketFiles(root, FileOwners.NATURAL, () -> {});
    }

    /// Returns access to the Unix sockets of a running container.
    ///
    /// @param alive throws once the PID no longer belongs to the container
    public static SocketFiles of(long process, Check alive) throws IOException {
        var place = Path.of("/proc", Long.toString(process));
        return new SocketFiles(place.resolve("root"), FileOwners.of(place), alive);
    }

    /// Returns the host IDs of the root user.
    public FileIdentity rootUser() {
        return owners.root();
    }

    /// Connects to the socket at a path.
    public SocketChannel connect(SocketPath path) throws IOException {
        try (var tree = open();
                var socket = tree.find(path.path(), true)) {
            owners.require(socket, Inode.WRITE);
            return SocketChannel.open(UnixDomainSocketAddress.of(socket.path()));
        }
    }

    /// Creates a socket at a path and listens on it. Replaces only a socket without a listener.
    public ServerSocketChannel listen(SocketPath path, SocketAccess access) throws IOException {
        var channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try (var tree = open();
                var directory = tree.find(path.directory(), true)) {
            var uid = owners.user(access.uid());
            var gid = owners.group(access.gid());
            KernelFiles.refuse(directory);
            owners.enter(directory);
            owners.change(directory);
            removeStale(tree, path);
            channel.bind(UnixDomainSocketAddress.of(directory.path().resolve(path.name())));
            try (var socket = tree.find(path.path(), false)) {
                requireSocket(socket);
                owners.own(socket);
                RootDirectory.own(socket, uid, gid);
                Files.setAttribute(socket.path(), "unix:mode", access.mode());
            }
            return channel;
        } catch (FileProblem e) {
            channel.close();
            throw new IOException(e.words(), e);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /// Deletes the socket at a path, if there is one.
    ///
    /// @throws IOException if it has a listener, or the path is another kind of file
    public void removeStale(SocketPath path) throws IOException {
        try (var tree = open()) {
            removeStale(tree, path);
        }
    }

    private void removeStale(RootDirectory tree, SocketPath path) throws IOException {
        try (var socket = tree.find(path.path(), false)) {
            requireSocket(socket);
            owners.require(socket, Inode.WRITE);
            SocketChannel.open(UnixDomainSocketAddress.of(socket.path())).close();
            throw new IOException("another program listens there");
        } catch (ConnectException e) {
            tree.removeFile(path.path());
        } catch (ErrnoException e) {
            if (e.errno() != ErrnoException.ENOENT) {
                throw e;
            }
        }
    }

    private static void requireSocket(Descriptor file) throws IOException {
        if (!FileStatus.of(file).isSocket()) {
            throw new IOException("the path exists and is no socket");
        }
    }

    private RootDirectory open() throws IOException {
        var tree = RootDirectory.at(root, owners);
        try {
            unchanged.run();
            return tree;
        } catch (IOException | RuntimeException e) {
            tree.close();
            throw e;
        }
    }
}
