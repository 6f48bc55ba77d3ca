package dev.pileus.runtime.posix;

import dev.pileus.runtime.posix.MountView.DedicatedThread;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Prevents a container's root from remounting a read-only mount as writable. The owner of a mount
/// namespace may clear `readonly` on mounts added later, but not on those inherited when the
/// namespace was copied for it (`mount_namespaces(7)`). The mount is therefore attached in a
/// temporary namespace, which is copied for the container's user namespace, and cloned from that
/// copy.
final class LockedMount {
    /// Temporary mount points for a directory and for a file, used only in a private namespace.
    private static final String DIRECTORY = "/sys";

    private static final String FILE = "/proc/version";

    private LockedMount() {}

    /// Returns whether the container has its own user namespace. Without one, its root is the
    /// host's root, which a lock cannot restrict.
    static boolean isPossible(Descriptor users) throws IOException {
        return !Files.readSymbolicLink(users.path())
                .equals(Files.readSymbolicLink(Path.of("/proc/self/ns/user")));
    }

    /// Returns a locked, detached clone of a detached mount.
    ///
    /// @param directory whether the mount is of a directory rather than a single file
    /// @param users the container's user namespace
    static Descriptor of(Descriptor mount, boolean directory, Descriptor users) throws IOException {
        var place = directory ? DIRECTORY : FILE;
        try (var namespace = namespaceWith(mount, place);
                var copy = new Copy(namespace, users);
                var mounts = copy.mounts()) {
            return DedicatedThread.call(
                    "mounts",
                    () -> {
                        Libc.UNSHARE.call(MountView.CLONE_FS);
                        Libc.SETNS.call(mounts.number(), MountView.CLONE_NEWNS);
                        return DetachedMount.at(place);
                    });
        }
    }

    /// Returns a private copy of the host's mount namespace, with the mount attached in it.
    private static Descriptor namespaceWith(Descriptor mount, String place) throws IOException {
        return DedicatedThread.call(
                "mounts",
                () -> {
                    Libc.UNSHARE.call(MountView.CLONE_NEWNS);
                    DetachedMount.isolate("/");
                    mount.whileOpen(arena -> MountView.move(arena, mount, place));
                    return MountView.open(Path.of("/proc/thread-self/ns/mnt"));
                });
    }

    /// An idle process that holds a copy of a mount namespace, owned by another user namespace.
    private static final class Copy implements AutoCloseable {
        private final Process process;

        Copy(Descriptor mounts, Descriptor users) throws IOException {
            var own = "/proc/" + ProcessHandle.current().pid() + "/fd/";
            process =
                    new ProcessBuilder(
                                    List.of(
                                            "nsenter",
                                            "--mount=" + own + mounts.number(),
                                            "--user=" + own + users.number(),
                                            "--setuid=0",
                                            "--setgid=0",
                                            "unshare",
                                            "--mount",
                                            "cat"))
                            .redirectErrorStream(true)
                            .start();
            // Waits until the helper process has copied the mount namespace: it then runs `cat`,
            // which echoes the line sent here.
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
            if (process.getInputStream().read() != '\n') {
                var words =
                        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                throw new IOException("cannot keep a disk read-only: " + words.strip());
            }
        }

        Descriptor mounts() throws IOException {
            return MountView.open(Path.of("/proc", Long.toString(process.pid()), "ns", "mnt"));
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }
}
