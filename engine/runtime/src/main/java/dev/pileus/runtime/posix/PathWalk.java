package dev.pileus.runtime.posix;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// Resolves one path for an [Impersonation], component by component. Unlike in [RootDirectory], a
/// path may start at any directory, and names are bytes. Paths through [KernelFiles] are denied.
final class PathWalk {
    private static final int MOST_LINKS = 40;
    private static final int WRITABLE_FOR_ALL = 2;

    private final Impersonation rights;
    private final Descriptor root;
    private final long uid;
    private int links;

    PathWalk(Impersonation rights, Descriptor root, long uid) {
        this.rights = rights;
        this.root = root;
        this.uid = uid;
    }

    Descriptor resolve(Descriptor start, String path, boolean follow) throws IOException {
        if (path.isEmpty()) {
            throw new ErrnoException("open", ErrnoException.ENOENT);
        }
        var names = path.split("/+", -1);
        var current = rights.lookUp(path.startsWith("/") ? root : start, ".");
        for (var i = 0; i < names.length; i++) {
            try (var directory = current) {
                current = step(directory, names[i], follow || i < names.length - 1);
            }
        }
        return current;
    }

    private Descriptor step(Descriptor directory, String name, boolean follow) throws IOException {
        var stays = name.isEmpty() || (name.equals("..") && isRoot(directory));
        try (var entry = rights.lookUp(directory, stays ? "." : name)) {
            var status = FileStatus.of(entry);
            if (!follow || !status.isLink()) {
                return entry.duplicate();
            }
            if (++links > MOST_LINKS) {
                throw new ErrnoException("open", ErrnoException.ELOOP);
            }
            requireUnprotected(FileStatus.of(directory), status);
            KernelFiles.refuse(entry);
            return resolve(directory, entry.target(StandardCharsets.ISO_8859_1), true);
        }
    }

    /// Applies `fs.protected_symlinks`: another user's link in a directory like `/tmp` is denied.
    private void requireUnprotected(FileStatus directory, FileStatus link) throws ErrnoException {
        if (directory.isSticky()
                && (directory.mode() & WRITABLE_FOR_ALL) != 0
                && link.uid() != uid
                && link.uid() != directory.uid()) {
            throw new ErrnoException("open", ErrnoException.EACCES);
        }
    }

    /// Returns whether `..` must stay at a directory: the caller's root, or a mount that covers it.
    private boolean isRoot(Descriptor directory) throws IOException {
        try (var cover = RootDirectory.step(root, "..")) {
            var position = FileStatus.position(directory);
            return position.equals(FileStatus.position(root))
                    || position.equals(FileStatus.position(cover));
        }
    }
}
