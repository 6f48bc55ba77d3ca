package dev.pileus.runtime.storage.lvm;

import dev.pileus.runtime.storage.StorageTool;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the `lvm` program and parses its reports on volume groups and logical volumes.
final class Lvm {
    static final StorageTool LVM = new StorageTool("lvm", "lvm2");

    private static final String VOLUME_COLUMNS =
            "lv_name,segtype,pool_lv,lv_size,data_percent,vg_extent_size,lv_tags";

    /// The maximum size of an `lvs` or `vgs` report in bytes; LVM's metadata area fills up long
    /// before.
    private static final int REPORT = 1 << 26;

    private Lvm() {}

    /// A volume group. Sizes are in bytes.
    record Group(long size, long free, Set<String> tags) {}

    /// A logical volume. Sizes are in bytes.
    ///
    /// @param pool the thin pool that it is in, or empty
    /// @param used 0 while it is inactive
    /// @param extent the unit in which its size changes
    record LogicalVolume(
            String name,
            boolean isThinPool,
            String pool,
            long size,
            long used,
            long extent,
            Set<String> tags) {}

    static Optional<Group> group(String name) {
        return report("vgs", "vg_name,vg_size,vg_free,vg_tags").stream()
                .filter(row -> row[0].equals(name))
                .map(row -> new Group(Long.parseLong(row[1]), Long.parseLong(row[2]), tags(row[3])))
                .findFirst();
    }

    /// Returns the usage of the metadata of the thin pool `GROUP/POOL`.
    static ThinMetadata metadata(String thinPool) {
        var row = report("lvs", "lv_metadata_size,metadata_percent", thinPool).getFirst();
        return new ThinMetadata(thinPool, Long.parseLong(row[0]), percent(row[1]));
    }

    /// Returns the paths of a volume group's physical volumes.
    static List<String> devices(String group) {
        return report("vgs", "pv_name", group).stream().map(row -> row[0]).toList();
    }

    /// Returns the visible logical volumes of an existing `GROUP`, or the one named `GROUP/VOLUME`.
    static List<LogicalVolume> volumes(String name) {
        return report("lvs", VOLUME_COLUMNS, name).stream().map(Lvm::volume).distinct().toList();
    }

    private static LogicalVolume volume(String[] row) {
        var size = Long.parseLong(row[3]);

        return new LogicalVolume(
                row[0],
                row[1].equals("thin-pool"),
                row[2],
                size,
                (long) (size * percent(row[4]) / 100),
                Long.parseLong(row[5]),
                tags(row[6]));
    }

    private static double percent(String column) {
        return column.isEmpty() ? 0 : Double.parseDouble(column.replace(',', '.'));
    }

    private static Set<String> tags(String list) {
        return Stream.of(list.split(",", -1)).collect(Collectors.toUnmodifiableSet());
    }

    private static List<String[]> report(String command, String columns, String... names) {
        var arguments =
                Stream.concat(
                        Stream.of(
                                command,
                                "--noheadings",
                                "--nosuffix",
                                "--units=b",
                                "--separator=|",
                                "--options=" + columns),
                        Stream.of(names));
        var count = columns.split(",", -1).length;
        return LVM.runKeeping(REPORT, arguments.toArray(String[]::new))
                .lines()
                .map(line -> line.strip().split("\\|", -1))
                .filter(row -> row.length == count)
                .toList();
    }

    /// Formats a size in bytes as an argument of LVM's commands, rounded up to 512-byte sectors.
    static String size(long bytes) {
        return Math.ceilDiv(bytes, 512) + "s";
    }
}
