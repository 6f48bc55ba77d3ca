package dev.pileus.runtime.lxc;

import dev.pileus.runtime.posix.Descriptor;
import dev.pileus.runtime.posix.ErrnoException;
import dev.pileus.runtime.posix.RootDirectory;
import java.io.IOException;
import java.nio.file.Path;

/// Opens the part of a custom volume that a disk's `source` names. Containers can change the volume
/// meanwhile, so the kernel confines each step to it.
final class VolumeSubPath {

    /// The mode of a created directory, as on Incus.
    private static final int MODE = 0711;

    private VolumeSubPath() {}

    /// Opens a file or directory, and creates missing directories.
    ///
    /// @throws IOException also if a symbolic link leads out of the volume
    static Descriptor open(Path volume, String path) throws IOException {
        try (var root = RootDirectory.at(volume)) {
            return open(root, path);
        } catch (ErrnoException e) {
            throw new IOException(
                    e.errno() == ErrnoException.EXDEV
                            ? "Volume sub-path \"%s\" resolves outside of the volume"
                                    .formatted(path)
                            : "Cannot open volume sub-path \"%s\": %s".formatted(path, e.words()),
                    e);
        }
    }

    private static Descriptor open(RootDirectory root, String path) throws IOException {
        try {
            return root.findBeneath(path);
        } catch (ErrnoException e) {
            if (e.errno() != ErrnoException.ENOENT) {
                throw e;
            }
        }
        var prefix = ".";
        for (var name : path.split("/", -1)) {
            if (!name.isEmpty() && !name.equals(".")) {
                prefix += "/" + name;
                create(root, prefix);
                root.findBeneath(prefix).close();
            }
        }
        return root.findBeneath(path);
    }

    private static void create(RootDirectory root, String path) throws IOException {
        try {
            root.makeDirectory(path, MODE);
        } catch (ErrnoException e) {
            if (e.errno() != ErrnoException.EEXIST) {
                throw e;
            }
        }
    }
}
