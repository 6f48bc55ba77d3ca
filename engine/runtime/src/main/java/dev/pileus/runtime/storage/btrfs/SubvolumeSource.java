package dev.pileus.runtime.storage.btrfs;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.posix.BtrfsDirectory;
import dev.pileus.runtime.storage.dir.PoolFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// The source of a pool in a subvolume or directory of a btrfs file system that the host has
/// mounted. A missing path is created as a subvolume.
record SubvolumeSource(PoolFolder folder) implements BtrfsSource {
    @Override
    public Map<String, String> create() {
        var path = folder.path();
        if (folder.isInStateDir()) {
            folder.createParent();
        } else {
            folder.requireOutsideStateDir();
        }
        var exists = Files.exists(path);
        if (!isOnBtrfs(exists ? path : path.resolve("..").normalize())) {
            throw new ApiException(
                    400,
                    "Source '%s' is neither a block device nor a directory on btrfs"
                            .formatted(path));
        }
        try {
            if (!exists) {
                Subvolumes.create(path);
            }
        } catch (IOException e) {
            throw new ApiException(
                    500, "Cannot create the subvolume %s: %s".formatted(path, e.getMessage()));
        }
        folder.create();
        return Map.of(SOURCE, path.toString(), SIZE, "");
    }

    private static boolean isOnBtrfs(Path path) {
        try (var directory = BtrfsDirectory.at(path)) {
            return directory.isOnBtrfs();
        } catch (IOException missing) {
            return false;
        }
    }

    @Override
    public void activate() {
        if (!isOnBtrfs(folder.path()) || !folder.isMarked()) {
            throw folder.notMounted();
        }
    }

    @Override
    public void deactivate() {
        // Unmounts nothing: the host, not the daemon, has mounted the file system.
    }

    @Override
    public void delete() {
        if (isOnBtrfs(folder.path()) && !folder.belongsToAnother()) {
            folder.delete();
        }
    }
}
