package dev.pileus.runtime.backups;

import dev.pileus.runtime.posix.BtrfsDirectory;
import dev.pileus.runtime.posix.PathHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A btrfs subvolume within a volume. A backup repeats its directory's entry with a PAX comment,
/// which other programs ignore.
///
/// @param path from the volume's root, with one character per byte
record NestedSubvolume(String path, boolean readOnly) {
    static final String WRITABLE = "pileus.subvolume.v1.rw";
    static final String READ_ONLY = "pileus.subvolume.v1.ro";

    /// The longest path that tar can open, in bytes; a deeper subvolume counts as a directory.
    static final int LONGEST_PATH = 4000;

    String comment() {
        return readOnly ? READ_ONLY : WRITABLE;
    }

    /// Lists the subvolumes in a volume; none unless that is a subvolume itself.
    static List<NestedSubvolume> in(Path volume) throws IOException {
        try (var root = PathHandle.at(volume)) {
            if (!root.isSubvolume()) {
                return List.of();
            }
        }
        var found = new ArrayList<NestedSubvolume>();
        try (var root = BtrfsDirectory.at(volume)) {
            var parents = new ArrayDeque<>(List.of(Map.entry(root.subvolume(), "")));
            while (!parents.isEmpty()) {
                var parent = parents.remove();
                for (var nested : root.nested(parent.getKey())) {
                    var path =
                            parent.getValue()
                                    + root.pathOf(parent.getKey(), nested.parent())
                                    + nested.rawName();
                    if (path.length() <= LONGEST_PATH) {
                        try (var subvolume = root.open(nested.id(), BtrfsDirectory.ROOT_INODE)) {
                            found.add(new NestedSubvolume(path, subvolume.isReadOnly()));
                        }
                        parents.add(Map.entry(nested.id(), path + "/"));
                    }
                }
            }
        }
        return found;
    }

    /// Creates this subvolume unless its name is taken, and the directories that lead to it.
    void create(PathHandle volume) throws IOException {
        create(volume, names());
    }

    private static void create(PathHandle directory, List<String> names) throws IOException {
        var name = names.getFirst();
        if (directory.status(name).isEmpty()) {
            if (names.size() == 1) {
                directory.makeSubvolume(name);
            } else {
                directory.makeDirectory(name);
            }
        }
        if (names.size() > 1) {
            try (var child = directory.child(name)) {
                create(child, names.subList(1, names.size()));
            }
        }
    }

    /// Sets the read-only flag if the path leads to a subvolume. Follows no symbolic link.
    void setReadOnly(PathHandle volume, boolean flag) throws IOException {
        setReadOnly(volume, names(), flag);
    }

    private static void setReadOnly(PathHandle file, List<String> names, boolean flag)
            throws IOException {
        if (names.isEmpty()) {
            file.setReadOnly(flag);
            return;
        }
        try (var child = file.child(names.getFirst())) {
            setReadOnly(child, names.subList(1, names.size()), flag);
        }
    }

    private List<String> names() {
        return List.of(path.split("/", -1));
    }
}
