package dev.pileus.runtime.storage.zfs;

import dev.pileus.api.ApiException;
import dev.pileus.base.Retry;
import dev.pileus.runtime.HostProgram;
import dev.pileus.runtime.storage.StorageTool;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The tools of ZFS. The driver keeps to the commands that both OpenZFS 2 and zfs-fuse 0.7 accept.
final class Zfs {
    static final StorageTool ZFS = new StorageTool("zfs", "zfsutils-linux");
    static final StorageTool ZPOOL = new StorageTool("zpool", "zfsutils-linux");

    static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final String COLUMNS = "name,property,value,source";

    /// The maximum size of a `zfs get` listing in bytes; enough for 100,000 datasets.
    private static final int LISTING = 1 << 27;

    private Zfs() {}

    /// A file system, zvol or snapshot, with the requested properties that have a value. Inherited
    /// user properties are left out.
    record Dataset(String name, Map<String, String> properties) {
        /// Returns a property; empty if it has no value.
        String get(String property) {
            return properties.getOrDefault(property, "");
        }

        long number(String property) {
            return get(property).isEmpty() ? 0 : Long.parseLong(get(property));
        }

        boolean isSnapshot() {
            return name.contains("@");
        }

        /// Returns the dataset's name without its `@SNAPSHOT` part.
        String fileSystem() {
            return name.split("@", 2)[0];
        }
    }

    /// Returns whether the host's tools are those of zfs-fuse, which lack options and properties.
    static boolean isFuse() {
        return HostProgram.find("zfs-fuse").isPresent() && !ZFS.attempt("version").succeeded();
    }

    static boolean isImported(String zpool) {
        return ZPOOL.run("list", "-H", "-o", "name").lines().anyMatch(zpool::equals);
    }

    /// Returns whether a dataset exists.
    ///
    /// @throws ApiException 500 if that is unknown
    static boolean exists(String dataset) {
        var ended = ZFS.attempt("list", "-H", "-o", "name", dataset);
        if (!ended.succeeded() && !ended.errors().contains("does not exist")) {
            throw new ApiException(500, "zfs failed: " + ended.errors().strip());
        }
        return ended.succeeded();
    }

    /// Reads properties of a dataset.
    ///
    /// @param properties separated by commas
    static Dataset get(String dataset, String properties) {
        return parse(ZFS.run("get", "-Hp", "-o", COLUMNS, properties, dataset)).getFirst();
    }

    /// Reads properties of a dataset, which comes first, and of all datasets and snapshots below
    /// it.
    static List<Dataset> tree(String dataset, String properties) {
        return parse(
                ZFS.runKeeping(LISTING, "get", "-Hp", "-r", "-o", COLUMNS, properties, dataset));
    }

    static List<Dataset> parse(String output) {
        var found = new LinkedHashMap<String, Map<String, String>>();
        output.lines()
                .map(line -> line.split("\t", -1))
                .filter(fields -> fields.length == 4)
                .forEach(fields -> {
                    var properties = found.computeIfAbsent(fields[0], _ -> new HashMap<>());
                    if (!fields[2].equals("-")
                            && !(fields[1].contains(":") && fields[3].startsWith("inherited"))) {
                        properties.put(fields[1], fields[2]);
                    }
                });
        return found.entrySet().stream()
                .map(entry -> new Dataset(entry.getKey(), Map.copyOf(entry.getValue())))
                .toList();
    }

    /// Runs a command, and retries while ZFS reports "busy", as zfs-fuse does for a moment after an
    /// unmount.
    ///
    /// @param patience the sum of the pauses after which the command fails
    static void runWhenIdle(StorageTool tool, Duration patience, String... arguments) {
        Retry.every(PAUSE)
                .times(patience.dividedBy(PAUSE) + 1)
                .onInterrupt(() -> new ApiException(500, tool.program() + " was interrupted"))
                .run(() -> tool.run(arguments), ApiException.class, e -> e.text().contains("busy"));
    }

    static void set(String dataset, String property, Object value) {
        ZFS.run("set", property + "=" + value, dataset);
    }
}
