package dev.pileus.runtime.posix;

import java.io.IOException;
import java.nio.file.Path;

/// A view of a directory that host programs can read safely while a container modifies it: a
/// detached `nosymfollow` mount (Linux 5.14). Without it, a program that walks by path could escape
/// the directory when a subdirectory is swapped for a symbolic link.
///
/// Without root privileges, the view is the directory itself; no container can run then either.
public final class LinkFreeDirectory implements AutoCloseable {
    private final Descriptor mount;
    private final Path path;

    private LinkFreeDirectory(Descriptor mount, Path path) {
        this.mount = mount;
        this.path = path;
    }

    /// Creates the view of a directory; symbolic links in the given path are followed.
    public static LinkFreeDirectory at(Path directory) throws IOException {
        try (var root = RootDirectory.at(directory);
                var source = root.find("", true)) {
            var mount = DetachedMount.of(source, DetachedMount.NO_LINKS, 0);
            var process = Long.toString(ProcessHandle.current().pid());
            var number = Integer.toString(mount.number());
            return new LinkFreeDirectory(mount, Path.of("/proc", process, "fd", number));
        } catch (ErrnoException e) {
            if (e.errno() == ErrnoException.EPERM) {
                return new LinkFreeDirectory(new Descriptor(-1), directory);
            }
            throw e;
        }
    }

    /// Returns the path at which child processes can read the directory without following symbolic
    /// links, until this object is closed.
    public Path path() {
        return path;
    }

    @Override
    public void close() {
        mount.close();
    }
}
