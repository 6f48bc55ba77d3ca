package dev.pileus.cloud.ceph;

import dev.pileus.base.DirectoryTree;
import dev.pileus.base.DurableFiles;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Ceph's files on this computer. A failure is a [CloudException] that names the file.
final class CephFiles {
    static final String SECRET = "rw-------";
    static final String PUBLIC = "rw-r--r--";

    /// The prefix of a daemon's directory, which is the cluster's name.
    private static final String CLUSTER = "ceph-";

    private final Path root;

    /// Creates an accessor for Ceph's files below a root directory, which is `/` outside of tests.
    CephFiles(Path root) {
        this.root = root;
    }

    Path conf() {
        return root.resolve("etc/ceph/ceph.conf");
    }

    Path adminKeyring() {
        return root.resolve("etc/ceph/ceph.client.admin.keyring");
    }

    /// Returns the directory of a daemon.
    ///
    /// @param kind `mon`, `mgr`, `mds` or `osd`
    Path daemon(String kind, Object id) {
        return daemons(kind).resolve(CLUSTER + id);
    }

    Path daemons(String kind) {
        return root.resolve("var/lib/ceph").resolve(kind);
    }

    /// Returns the ids of the daemons of a kind that have a directory.
    List<String> daemonIds(String kind) {
        return list(daemons(kind)).stream()
                .filter(name -> name.startsWith(CLUSTER))
                .map(name -> name.substring(CLUSTER.length()))
                .toList();
    }

    /// Returns the path of a unit file or drop-in directory in `/etc/systemd/system`.
    Path unit(String name) {
        return root.resolve("etc/systemd/system").resolve(name);
    }

    /// Returns Pileus's own state directory, `/var/lib/pileus/cloud`, which Ceph's user cannot
    /// write to.
    Path state() {
        return root.resolve("var/lib/pileus/cloud");
    }

    /// Returns the device node through which an OSD opens its disk.
    Path osdNode(String uuid) {
        return root.resolve("dev/pileus-osd").resolve(uuid);
    }

    Path memoryInfo() {
        return root.resolve("proc/meminfo");
    }

    /// Returns a file's text; empty if it does not exist.
    static Optional<String> read(Path file) {
        return Files.notExists(file)
                ? Optional.empty()
                : Optional.of(get(file, () -> Files.readString(file)));
    }

    /// Returns the sorted names in a directory; none if it does not exist.
    static List<String> list(Path directory) {
        if (Files.notExists(directory)) {
            return List.of();
        }
        return get(
                directory,
                () -> {
                    try (var entries = Files.list(directory)) {
                        return entries.map(entry -> entry.getFileName().toString())
                                .sorted()
                                .toList();
                    }
                });
    }

    /// Replaces a file atomically and durably, and creates its directory.
    ///
    /// @return false if it had that text already
    static boolean write(Path file, String text, String permissions) {
        if (read(file).filter(text::equals).isPresent()) {
            return false;
        }

        change(
                file,
                () -> {
                    Files.createDirectories(DurableFiles.directory(file));
                    DurableFiles.write(file, text, permissions);
                });
        return true;
    }

    /// Deletes a file or a directory with its content, if it exists. Does not follow links.
    static void delete(Path path) {
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            change(path, () -> DirectoryTree.delete(path));
        }
    }

    /// Renames a directory within its parent, after its files have reached the disk.
    static void rename(Path from, Path to) {
        change(
                to,
                () -> {
                    DurableFiles.syncTree(from);
                    DurableFiles.replace(from, to);
                });
    }

    static void change(Path path, Change change) {
        get(
                path,
                () -> {
                    change.run();
                    return path;
                });
    }

    static <T> T get(Path path, Query<T> query) {
        try {
            return query.run();
        } catch (IOException e) {
            throw new CloudException(Notice.error("ceph.file", path.toString(), e.toString()), e);
        }
    }

    /// A file operation without a result, which may throw an `IOException`.
    interface Change {
        void run() throws IOException;
    }

    /// A file operation that returns a result, and may throw an `IOException`.
    interface Query<T> {
        T run() throws IOException;
    }
}
