package dev.pileus.runtime.storage.cephfs;

import static dev.pileus.runtime.storage.ceph.CephClient.CEPH;

import dev.pileus.api.ApiException;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.MountedVolumes;
import dev.pileus.runtime.storage.PathLocks;
import dev.pileus.runtime.storage.ceph.CephClient;
import dev.pileus.runtime.storage.ceph.CephHost;
import dev.pileus.runtime.storage.ceph.SharedKeys;
import dev.pileus.runtime.storage.ceph.StateFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// Claims a directory of a CephFS for a storage pool, and gives it up again. Members may do so
/// concurrently. The claim is a symbolic link to the pool's ID, which all members know.
///
/// @param root the mount of the whole file system, which is made for each call
record PoolDirectory(CephClient client, CephFsKeys keys, CephFsMount root) {
    private static final String CLAIM = ".pileus-pool";
    private static final String VOLUMES = MountedVolumes.directory(VolumeName.Kind.CUSTOM);

    /// Creates the directory if it is missing, and claims it; 400 if it holds anything else.
    void claim() {
        if (!hasFileSystem()) {
            createFileSystem();
        }
        inside(folder -> {
            files().run("mkdir", "--parents", folder);
            // Creates the ownership link only in an empty directory. Another member of this cluster
            // creates that link before any file, so its files are never mistaken for foreign ones.
            if (files().list(List.of(folder)).isEmpty()) {
                files().succeeds(
                                "ln",
                                "--symbolic",
                                "--no-target-directory",
                                keys.id(),
                                folder.resolve(CLAIM));
            }
            if (!isOwn(folder)) {
                throw new ApiException(
                        400, "Only empty CephFS paths can be used as a storage pool");
            }
            files().run("mkdir", "--parents", "--mode=700", folder.resolve(VOLUMES));
            files().run("sync", folder);
        });
    }

    /// Fails with 400 unless the storage pool has claimed this directory.
    void requireClaimed() {
        inside(folder -> {
            if (!isOwn(folder)) {
                throw new ApiException(
                        400,
                        "The CephFS path is not the one that the other members use: check this member's source and its Ceph configuration");
            }
        });
    }

    /// Gives up the claim, and removes the directories that are empty. The file system stays.
    void release() {
        if (hasFileSystem()) {
            inside(folder -> {
                if (isOwn(folder)) {
                    new Trash(files(), folder.resolve(VOLUMES)).empty();
                    files().succeeds("rmdir", folder.resolve(VOLUMES));
                    files().run("rm", "--force", folder.resolve(CLAIM));
                    if (!keys.directory().isEmpty()) {
                        files().succeeds("rmdir", folder);
                    }
                }
            });
        }
    }

    private boolean hasFileSystem() {
        return client.query(CEPH, "fs", "ls")
                .valueStream()
                .anyMatch(entry -> entry.required("name").asString().equals(keys.fileSystem()));
    }

    /// Creates the file system. Ceph refuses OSD pools that hold other data.
    private void createFileSystem() {
        if (!keys.createsMissing()) {
            throw new ApiException(
                    400, "The requested \"%s\" CephFS doesn't exist".formatted(keys.fileSystem()));
        }
        var meta = SharedKeys.required(keys.config(), CephFsKeys.META_POOL);
        var data = SharedKeys.required(keys.config(), CephFsKeys.DATA_POOL);
        client.createPool(meta, keys.placementGroups());
        client.createPool(data, keys.placementGroups());
        var ended = client.attempt(CEPH, "fs", "new", keys.fileSystem(), meta, data);
        if (!ended.succeeded() && !hasFileSystem()) {
            CephHost.output(CEPH, ended);
        }
        if (!CephHost.await(
                client.host().patience().multipliedBy(2),
                () -> client.run(CEPH, "fs", "get", keys.fileSystem()).contains("up:active"))) {
            throw new ApiException(
                    503,
                    "No metadata server serves the new CephFS \"%s\"".formatted(keys.fileSystem()));
        }
    }

    private boolean isOwn(Path folder) {
        return files().target(folder.resolve(CLAIM)).equals(keys.id());
    }

    private void inside(Consumer<Path> work) {
        PathLocks.run(
                root.point(),
                () -> {
                    root.unmount();
                    try {
                        MountPoints.create(root.point());
                        root.mount();
                        work.accept(root.point().resolve(keys.directory()));
                    } finally {
                        root.unmount();
                        StateFiles.delete(root.point());
                    }
                });
    }

    private RemoteFiles files() {
        return new RemoteFiles(client.host());
    }
}
