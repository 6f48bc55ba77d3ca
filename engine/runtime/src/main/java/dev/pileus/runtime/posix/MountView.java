package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Changes the mounts of a running process from outside (Linux 5.12). A host path is cloned as a
/// detached mount and attached by a thread that has entered the process's mount namespace, so
/// symbolic links in the target resolve as they do for the process, never to the host.
public final class MountView implements AutoCloseable {
    private static final long MOVE_MOUNT = 429;

    private static final int MOVE_MOUNT_F_EMPTY_PATH = 4;
    private static final int MNT_DETACH = 2;
    static final int CLONE_FS = 0x200;
    static final int CLONE_NEWNS = 0x2_0000;

    private final Descriptor mounts;
    private final Descriptor users;

    private MountView(Descriptor mounts, Descriptor users) {
        this.mounts = mounts;
        this.users = users;
    }

    /// Opens the mount and user namespaces of a process; they stay valid even if its PID is reused.
    public static MountView of(long process) throws IOException {
        var namespaces = Path.of("/proc", Long.toString(process), "ns");
        var mounts = open(namespaces.resolve("mnt"));
        try {
            return new MountView(mounts, open(namespaces.resolve("user")));
        } catch (IOException e) {
            mounts.close();
            throw e;
        }
    }

    /// Bind-mounts a host file or directory, with its submounts and `nodev`, into the namespace.
    ///
    /// @param target an existing mount point, as the process sees it
    /// @param shifted whether to map the owners through the process's user namespace (idmapped
    ///   mount)
    public void show(Descriptor source, String target, boolean readOnly, boolean shifted)
            throws IOException {
        var attributes =
                DetachedMount.NO_DEVICES
                        | (readOnly ? DetachedMount.READ_ONLY : 0)
                        | (shifted ? DetachedMount.MAPPED_OWNERS : 0);
        try (var tree = DetachedMount.of(source, attributes, shifted ? users.number() : 0)) {
            if (readOnly && LockedMount.isPossible(users)) {
                var directory = Files.isDirectory(source.path());
                try (var locked = LockedMount.of(tree, directory, users)) {
                    inside(arena -> move(arena, locked, target));
                }
            } else {
                inside(arena -> move(arena, tree, target));
            }
        }
    }

    /// Bind-mounts a device node of the host at an existing mount point.
    public void showDevice(Path node, String target) throws IOException {
        try (var mount = DetachedMount.ofDevice(node)) {
            inside(arena -> move(arena, mount, target));
        }
    }

    /// Attaches a detached mount at a path in the current thread's mount namespace.
    static long move(Arena arena, Descriptor mount, String place) throws IOException {
        return Libc.MOVE_MOUNT.call(
                MOVE_MOUNT,
                mount.number(),
                arena.allocateFrom(""),
                Fcntl.AT_FDCWD,
                arena.allocateFrom(place),
                MOVE_MOUNT_F_EMPTY_PATH);
    }

    /// Unmounts a path lazily, so that open files stay usable. Does nothing if it is not a mount
    /// point.
    public void hide(String target) throws IOException {
        inside(arena -> {
            try {
                return Libc.UMOUNT2.call(arena.allocateFrom(target), MNT_DETACH);
            } catch (ErrnoException e) {
                if (e.errno() == ErrnoException.EINVAL || e.errno() == ErrnoException.ENOENT) {
                    return 0;
                }
                throw e;
            }
        });
    }

    private void inside(Descriptor.Call call) throws IOException {
        DedicatedThread.call(
                "mounts",
                () -> {
                    Libc.UNSHARE.call(CLONE_FS);
                    Libc.SETNS.call(mounts.number(), CLONE_NEWNS);
                    return mounts.whileOpen(call);
                });
    }

    static Descriptor open(Path path) throws IOException {
        try (var arena = Arena.ofConfined()) {
            return new Descriptor(
                    Libc.OPEN.call(arena.allocateFrom(path.toString()), Fcntl.O_CLOEXEC));
        }
    }

    @Override
    public void close() {
        users.close();
        mounts.close();
    }

    /// Runs work on a new platform thread, so that changes to per-thread kernel state (credentials,
    /// mount namespace) end with that thread.
    static final class DedicatedThread {
        private DedicatedThread() {}

        /// An I/O task that `DedicatedThread` runs on a new platform thread.
        @FunctionalInterface
        interface Work<T> {
            T run() throws IOException;
        }

        /// Runs the work on a new thread and waits uninterruptibly for its result.
        static <T> T call(String name, Work<T> work) throws IOException {
            var done = new CompletableFuture<T>();
            Thread.ofPlatform()
                    .name(name)
                    .start(() -> {
                        try {
                            done.complete(work.run());
                        } catch (IOException | RuntimeException e) {
                            done.completeExceptionally(e);
                        }
                    });
            try {
                return done.join();
            } catch (CompletionException e) {
                if (e.getCause() instanceof IOException refused) {
                    throw refused;
                }
                throw e;
            }
        }
    }
}
