package dev.pileus.cloud.host;

import dev.pileus.api.Json;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// A block device as `lsblk` lists it.
///
/// @param kind `disk`, `loop`, `part`, `lvm` and so on
/// @param size in bytes
/// @param serial the world wide name and the serial number; empty if it has neither
/// @param mountPoint `[SWAP]` for active swap; empty if it is not mounted
/// @param children its partitions and the devices that are built on it
record BlockDevice(
        String path,
        String kind,
        long size,
        boolean readOnly,
        boolean rotational,
        String model,
        String serial,
        String mountPoint,
        List<BlockDevice> children) {
    private static final String COLUMNS = "NAME,TYPE,SIZE,RO,ROTA,MODEL,WWN,SERIAL,MOUNTPOINT";

    /// Lists the top-level block devices from `lsblk`, each with its partitions and stacked devices
    /// as children.
    static List<BlockDevice> list(Programs programs) {
        var json = programs.output("lsblk", "--json", "--bytes", "--paths", "--output", COLUMNS);
        try {
            return parse(Json.mapper().readTree(json).path("blockdevices"));
        } catch (JacksonException e) {
            throw new CloudException(Notice.error("host.output", "lsblk"), e);
        }
    }

    private static List<BlockDevice> parse(JsonNode devices) {
        return devices.valueStream()
                .map(node ->
                        new BlockDevice(
                                text(node, "name"),
                                text(node, "type"),
                                node.path("size").asLong(0),
                                flag(node, "ro"),
                                flag(node, "rota"),
                                text(node, "model"),
                                (text(node, "wwn") + " " + text(node, "serial")).strip(),
                                text(node, "mountpoint"),
                                parse(node.path("children"))))
                .toList();
    }

    private static String text(JsonNode node, String key) {
        return node.hasNonNull(key) ? node.path(key).asString().strip() : "";
    }

    /// Reads a boolean column of `lsblk`'s JSON. util-linux before 2.33 writes `"1"` for `true`.
    private static boolean flag(JsonNode node, String key) {
        return List.of("true", "1").contains(text(node, key));
    }

    /// Returns the last part of the path, such as `sdb`.
    String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    boolean isLoop() {
        return kind.equals("loop");
    }

    boolean isPartition() {
        return kind.equals("part");
    }

    List<BlockDevice> partitions() {
        return children.stream().filter(BlockDevice::isPartition).toList();
    }

    /// Returns this device with all its partitions and the devices stacked on them.
    Stream<BlockDevice> tree() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(BlockDevice::tree));
    }

    boolean isMounted() {
        return tree().anyMatch(device -> !device.mountPoint.isEmpty());
    }
}
