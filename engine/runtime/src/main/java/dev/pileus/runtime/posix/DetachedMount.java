package dev.pileus.runtime.posix;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;

/// Creates bind mounts that are not yet attached to any mount point (`open_tree(2)`, Linux 5.12).
final class DetachedMount {
    static final long READ_ONLY = 1;
    static final long NO_DEVICES = 4;
    static final long MAPPED_OWNERS = 0x10_0000;
    static final long NO_LINKS = 0x20_0000;

    private static final long OPEN_TREE = 428;
    private static final long MOUNT_SETATTR = 442;
    private static final int OPEN_TREE_CLONE = 1;
    private static final long MS_PRIVATE = 1 << 18;

    /// The layout of `struct mount_attr`: attributes to set, attributes to clear, propagation, and
    /// the user namespace's descriptor.
    private static final MemoryLayout ATTRIBUTES =
            MemoryLayout.sequenceLayout(4, ValueLayout.JAVA_LONG);

    private DetachedMount() {}

    /// Clones a source and its submounts. Propagation is private, so later mounts on either side
    /// are invisible to the other.
    ///
    /// @param attributes the mount attributes, such as [#READ_ONLY]
    /// @param users the descriptor of the user namespace for [#MAPPED_OWNERS]; else 0
    static Descriptor of(Descriptor source, long attributes, int users) throws IOException {
        var mount = new Descriptor(source.whileOpen(arena -> copy(arena, source.number(), "")));
        try {
            mount.whileOpen(arena -> change(arena, mount.number(), "", attributes, 0, users));
            return mount;
        } catch (IOException e) {
            mount.close();
            if (users != 0
                    && e instanceof ErrnoException refusal
                    && refusal.errno() == ErrnoException.EINVAL) {
                throw new IOException(
                        "its file system has no idmapped mounts, so only instances with security.privileged=true can use it",
                        e);
            }
            throw e;
        }
    }

    /// Clones a device node so that it can be opened, even if its own mount has `nodev`.
    static Descriptor ofDevice(Path node) throws IOException {
        var mount = at(node.toString());
        try {
            mount.whileOpen(arena -> change(arena, mount.number(), "", 0, NO_DEVICES, 0));
            return mount;
        } catch (IOException e) {
            mount.close();
            throw e;
        }
    }

    /// Clones the mount at a path in the current thread's mount namespace, with its attributes.
    static Descriptor at(String place) throws IOException {
        try (var arena = Arena.ofConfined()) {
            return new Descriptor(copy(arena, Fcntl.AT_FDCWD, place));
        }
    }

    /// Makes the mounts below a path private, so that this thread's later mounts do not propagate.
    static void isolate(String place) throws IOException {
        try (var arena = Arena.ofConfined()) {
            change(arena, Fcntl.AT_FDCWD, place, 0, 0, 0);
        }
    }

    private static long copy(Arena arena, int from, String path) throws IOException {
        return Libc.OPEN_TREE.call(
                OPEN_TREE,
                from,
                arena.allocateFrom(path),
                OPEN_TREE_CLONE | Fcntl.O_CLOEXEC | Fcntl.AT_RECURSIVE | Fcntl.AT_EMPTY_PATH);
    }

    private static long change(
            Arena arena, int from, String path, long attributes, long cleared, int users)
            throws IOException {
        var wanted = arena.allocate(ATTRIBUTES);
        wanted.setAtIndex(ValueLayout.JAVA_LONG, 0, attributes);
        wanted.setAtIndex(ValueLayout.JAVA_LONG, 1, cleared);
        wanted.setAtIndex(ValueLayout.JAVA_LONG, 2, MS_PRIVATE);
        wanted.setAtIndex(ValueLayout.JAVA_LONG, 3, users);
        return Libc.MOUNT_SETATTR.call(
                MOUNT_SETATTR,
                from,
                arena.allocateFrom(path),
                Fcntl.AT_EMPTY_PATH | Fcntl.AT_RECURSIVE,
                wanted,
                wanted.byteSize());
    }
}
