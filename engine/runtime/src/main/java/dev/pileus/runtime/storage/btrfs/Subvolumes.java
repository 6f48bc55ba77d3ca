package dev.pileus.runtime.storage.btrfs;

import dev.pileus.runtime.posix.BtrfsDirectory;
import dev.pileus.runtime.posix.BtrfsDirectory.Nested;
import dev.pileus.runtime.posix.ErrnoException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/// Creates, copies and deletes subvolumes together with those that containers have made within
/// them. Btrfs itself leaves nested subvolumes out of a snapshot, and refuses to delete their
/// parent.
final class Subvolumes {
    /// How often a snapshot is tried while a container creates, renames or deletes subvolumes.
    private static final int ATTEMPTS = 5;

    private Subvolumes() {}

    static boolean isSubvolume(Path path) {
        try {
            return Files.getAttribute(path, "unix:ino", LinkOption.NOFOLLOW_LINKS)
                    .equals(BtrfsDirectory.ROOT_INODE);
        } catch (IOException missing) {
            return false;
        }
    }

    static void create(Path path) throws IOException {
        try (var parent = parentOf(path)) {
            parent.createSubvolume(name(path));
        }
    }

    /// Takes a snapshot of a subvolume, and then of each nested one, which keeps its read-only
    /// flag. A failure may leave an incomplete target.
    static void snapshot(Path from, Path to, boolean readOnly) throws IOException {
        try (var source = BtrfsDirectory.at(from);
                var parent = parentOf(to)) {
            for (var attempt = 1; !snapshotAll(source, parent, name(to), readOnly); attempt++) {
                delete(to);
                if (attempt == ATTEMPTS) {
                    throw new IOException("nested subvolumes keep being created or deleted");
                }
            }
        }
    }

    /// A snapshot that has empty directories in the place of its source's nested subvolumes.
    private record Unfinished(long id, List<Nested> missing, boolean readOnly) {}

    /// Takes a snapshot of a subvolume and of all subvolumes nested in it.
    ///
    /// @return false if nested subvolumes changed meanwhile, so that some may be missing
    private static boolean snapshotAll(
            BtrfsDirectory source, BtrfsDirectory parent, byte[] name, boolean readOnly)
            throws IOException {
        var open = new ArrayDeque<Unfinished>();
        if (!snapshotOne(source, parent, name, readOnly, open)) {
            return false;
        }
        while (!open.isEmpty()) {
            var next = open.pop();
            for (var nested : next.missing()) {
                try (var original = parent.open(nested.id(), BtrfsDirectory.ROOT_INODE);
                        var place = parent.open(next.id(), nested.parent());
                        var directory = place.handle()) {
                    var before = directory.status();
                    place.removeDirectory(nested.name());
                    if (!snapshotOne(original, place, nested.name(), original.isReadOnly(), open)) {
                        return false;
                    }
                    directory.setTimes(before.accessed(), before.modified());
                } catch (ErrnoException e) {
                    if (e.errno() == ErrnoException.ENOENT || e.errno() == ErrnoException.ESTALE) {
                        return false;
                    }
                    throw e;
                }
            }
            if (next.readOnly()) {
                setReadOnly(parent, next.id(), true);
            }
        }
        return true;
    }

    /// Takes a snapshot of a single subvolume, without the nested ones.
    ///
    /// @param open the stack of snapshots whose nested subvolumes are still to be copied; the new
    ///   snapshot is pushed if its source has any
    /// @return false if the list of nested subvolumes changed while the snapshot was taken
    private static boolean snapshotOne(
            BtrfsDirectory source,
            BtrfsDirectory parent,
            byte[] name,
            boolean readOnly,
            Deque<Unfinished> open)
            throws IOException {
        var nested = source.nested(source.subvolume());
        parent.createSnapshot(source, name, readOnly && nested.isEmpty());
        if (!nested.isEmpty()) {
            open.push(new Unfinished(parent.subvolumeNamed(name), nested, readOnly));
        }
        return nested.equals(source.nested(source.subvolume()));
    }

    /// Returns the IDs of a subvolume and of all subvolumes nested in it, parents first.
    static List<Long> tree(BtrfsDirectory subvolume) throws IOException {
        var ids = new ArrayList<>(List.of(subvolume.subvolume()));
        for (var i = 0; i < ids.size(); i++) {
            subvolume.nested(ids.get(i)).forEach(nested -> ids.add(nested.id()));
        }
        return ids;
    }

    /// Deletes a subvolume with its nested ones. Btrfs frees the space in the background.
    /// Subvolumes that remain after a failure are writable.
    static void delete(Path path) throws IOException {
        try (var parent = parentOf(path)) {
            List<Long> ids;
            try (var subvolume = BtrfsDirectory.at(path)) {
                ids = tree(subvolume);
            }
            var quotas = new QuotaGroups(parent);
            if (ids.size() > 1) {
                // Lifts the quota and the read-only flags: deleting a nested subvolume writes to
                // its parent.
                quotas.limit(ids.getFirst(), 0);
                for (var id : ids) {
                    setReadOnly(parent, id, false);
                }
            }
            for (var id : ids.reversed()) {
                try {
                    parent.deleteSubvolume(id);
                } catch (ErrnoException e) {
                    setReadOnly(parent, id, false);
                    throw e;
                }
                quotas.forget(id);
            }
        }
    }

    /// Makes a subvolume read-only.
    static void protect(Path path) throws IOException {
        try (var subvolume = BtrfsDirectory.at(path)) {
            subvolume.setReadOnly(true);
        }
    }

    private static void setReadOnly(BtrfsDirectory anywhere, long id, boolean readOnly)
            throws IOException {
        try (var subvolume = anywhere.open(id, BtrfsDirectory.ROOT_INODE)) {
            if (subvolume.isReadOnly() != readOnly) {
                subvolume.setReadOnly(readOnly);
            }
        }
    }

    private static BtrfsDirectory parentOf(Path path) throws IOException {
        return BtrfsDirectory.at(Objects.requireNonNull(path.getParent()));
    }

    private static byte[] name(Path path) {
        return String.valueOf(path.getFileName()).getBytes(StandardCharsets.UTF_8);
    }
}
