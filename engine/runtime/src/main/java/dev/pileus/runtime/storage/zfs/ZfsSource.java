package dev.pileus.runtime.storage.zfs;

import dev.pileus.api.ApiException;
import dev.pileus.runtime.storage.labels.LoopFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The zpool or dataset of a storage pool and its devices, as the keys `source` and `zfs.pool_name`
/// name them.
///
/// @param dataset the zpool or dataset that holds the pool
/// @param layout the words that precede the devices in `zpool create`, such as `mirror`
record ZfsSource(Backing backing, String dataset, List<String> layout, List<Path> devices) {
    static final String SOURCE = "source";
    static final String POOL_NAME = "zfs.pool_name";

    private static final Set<String> LAYOUTS = Set.of("mirror", "raidz1", "raidz2");
    private static final Pattern NAME =
            Pattern.compile(
                    "(?!mirror|raidz|draid|spare|log(/|$)|c\\d)[A-Za-z][\\w.:-]*(/(?!\\.\\.?(/|$))[\\w.:-]+)*");

    /// The maximum length of the pool's dataset name. It leaves room for the names of volumes and
    /// snapshots within the 255 bytes of ZFS.
    private static final int LONGEST = 200;

    enum Backing {
        LOOP_FILE,
        DEVICES,
        EXISTING
    }

    /// Parses a ZFS pool's config without accessing the host.
    ///
    /// @throws ApiException 400 if the keys contradict each other, or ZFS would refuse the name
    static ZfsSource of(LoopFile loop, Map<String, String> config) {
        var source = config.getOrDefault(SOURCE, "");
        var name = config.getOrDefault(POOL_NAME, "");
        if (loop.isSource(source)) {
            return new ZfsSource(
                    Backing.LOOP_FILE,
                    newZpool(name, loop.pool()),
                    List.of(),
                    List.of(loop.path()));
        }
        if (!source.startsWith("/") && !source.contains("=")) {
            if (!name.isEmpty() && !name.equals(source)) {
                throw new ApiException(400, "The source must match zfs.pool_name if specified");
            }
            return new ZfsSource(Backing.EXISTING, checked(source), List.of(), List.of());
        }
        var parts = source.startsWith("/") ? new String[] {"stripe", source} : source.split("=", 2);
        if (!parts[0].equals("stripe") && !LAYOUTS.contains(parts[0])) {
            throw new ApiException(
                    400,
                    "Unsupported ZFS vdev type \"%s\": use stripe, mirror, raidz1 or raidz2"
                            .formatted(parts[0]));
        }
        var devices = Stream.of(parts[1].split(",", -1)).map(Path::of).toList();
        if (!devices.stream().allMatch(Path::isAbsolute)
                || Set.copyOf(devices).size() < devices.size()) {
            throw new ApiException(
                    400, "The source must list different devices by their absolute paths");
        }
        var fewest = Map.of("mirror", 2, "raidz1", 2, "raidz2", 3).getOrDefault(parts[0], 1);
        if (devices.size() < fewest) {
            throw new ApiException(
                    400, "The vdev type %s needs at least %d devices".formatted(parts[0], fewest));
        }
        return new ZfsSource(
                Backing.DEVICES,
                newZpool(name, loop.pool()),
                LAYOUTS.contains(parts[0]) ? List.of(parts[0]) : List.of(),
                devices);
    }

    private static String newZpool(String name, String pool) {
        if (name.contains("/")) {
            throw new ApiException(
                    400, "zfs.pool_name can only name a dataset if source names it too");
        }
        return checked(name.isEmpty() ? pool : name);
    }

    private static String checked(String name) {
        if (name.length() > LONGEST || !NAME.matcher(name).matches()) {
            throw new ApiException(
                    400,
                    ("ZFS does not accept the name \"%s\". Set zfs.pool_name to a name of letters, digits and _-.: that"
                                    + " begins with a letter and is no word of zpool, such as mirror or log")
                            .formatted(name));
        }
        return name;
    }

    String zpool() {
        return dataset.split("/", 2)[0];
    }

    /// Returns the dataset whose children are the volumes.
    String volumes() {
        return dataset + "/volumes";
    }
}
