package dev.pileus.runtime.storage.cephfs;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.MountPoints;
import dev.pileus.runtime.storage.StorageTool;
import dev.pileus.runtime.storage.ceph.CephClient;
import dev.pileus.runtime.storage.ceph.CephHost;
import dev.pileus.runtime.storage.ceph.StateFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// A mount of a directory of a CephFS, by the kernel if it can and by `ceph-fuse` otherwise. It is
/// a client of Ceph of its own, and outlasts the daemon.
///
/// @param directory relative to the root of the file system
record CephFsMount(CephClient client, CephFsKeys keys, String directory, Path point) {
    static final StorageTool FUSE = new StorageTool("ceph-fuse", "ceph-fuse");
    private static final StorageTool MOUNT = new StorageTool("mount", "mount");
    private static final StorageTool UMOUNT = new StorageTool("umount", "mount");

    /// The errors of a client whose process has died, or that Ceph has blocklisted. A blocklisted
    /// `ceph-fuse` reports every file as missing, even its root.
    private static final Pattern DEAD =
            Pattern.compile(
                    "No such file|not connected|endpoint shutdown|connection abort|Permission denied|Input/output error|Stale file handle");

    boolean isMounted() {
        return MountPoints.isMounted(point);
    }

    void mount() {
        StateFiles.createPassable(point);
        var seconds = client.host().patience().toSeconds();
        if (CephHost.hasModule("ceph")) {
            var options =
                    new ArrayList<>(
                            List.of(
                                    "name=" + client.user(),
                                    "mds_namespace=" + keys.fileSystem(),
                                    "noshare",
                                    "mount_timeout=" + seconds));
            client.configurationFile().ifPresent(file -> options.add("conf=" + file));
            if (keys.usesFscache()) {
                options.add("fsc");
            }
            client.host()
                    .run(
                            MOUNT,
                            "--types",
                            "ceph",
                            "--options",
                            String.join(",", options),
                            ":/" + directory,
                            point.toString());
            return;
        }
        var arguments = new ArrayList<>(client.identity());
        arguments.addAll(
                List.of(
                        "--client_fs=" + keys.fileSystem(),
                        "--client_mountpoint=/" + directory,
                        "--client_mount_timeout=" + seconds,
                        // Leaves permission checks to the kernel, which knows the capabilities of a
                        // container's root.
                        "--fuse_default_permissions=true",
                        point.toString()));
        client.host().run(FUSE, arguments.toArray(String[]::new));
    }

    /// Queries the metadata server through the mount, and returns false if its client has died or
    /// is blocklisted.
    ///
    /// @throws ApiException 503 if Ceph does not answer
    boolean isAlive() {
        var ended =
                new RemoteFiles(client.host())
                        .attempt(
                                RemoteFiles.GETFATTR,
                                "--absolute-names",
                                "--name=ceph.dir.rbytes",
                                point);
        return ended.succeeded() || !DEAD.matcher(ended.errors()).find();
    }

    /// Returns the number by which Ceph knows this client.
    long clientId() {
        var name = new RemoteFiles(client.host()).attribute(point, "ceph.client_id");
        if (!name.matches("client\\d{1,18}")) {
            throw new ApiException(
                    500, "The CephFS client does not tell its ID: it needs Linux 5.13 or Ceph 16");
        }
        return Long.parseLong(name.substring("client".length()));
    }

    /// Detaches the mount. Its client ends once no container uses it.
    void unmount() {
        detach("--lazy");
    }

    /// Detaches the mount, and fails all present and future requests to its client, also those of
    /// containers. What the client has not written is lost.
    void abort() {
        detach("--lazy", "--force");
    }

    private void detach(String... options) {
        if (isMounted()) {
            var arguments = new ArrayList<>(List.of(options));
            arguments.add("--no-canonicalize");
            arguments.add(MountPoints.below(point).getLast().toString());
            client.host().run(UMOUNT, arguments.toArray(String[]::new));
        }
    }
}
