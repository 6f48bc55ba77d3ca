package dev.pileus.model.backup.files;

import dev.pileus.api.yaml.YamlException;
import dev.pileus.api.yaml.YamlNode;
import dev.pileus.api.yaml.YamlReader;
import dev.pileus.model.archives.IdMap;
import dev.pileus.model.backup.restore.DeviceReferences;
import dev.pileus.model.backup.store.BackupItem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Tells where an export keeps the live files of a container or volume, and how their owners are
/// shifted. Incus, LXD and our engine agree in both.
final class ArchiveLayout {
    static final String INDEX = "backup/index.yaml";

    private final List<Disk> disks = new ArrayList<>();

    /// By [Disk#volume].
    private final Map<String, IdMap> ids = new HashMap<>();

    /// A tree of files that the instance sees.
    ///
    /// @param folder its names in the archive, if that holds it
    /// @param path where it is attached
    /// @param source as [ArchivedFile#target]
    /// @param volume the name of an attached volume; empty for the root
    record Disk(List<String> folder, String path, String source, String volume) {}

    ArchiveLayout(BackupItem item) {
        var instance = item.instance();
        var volume = item.volume();
        var root =
                switch (item.kind()) {
                    case INSTANCE -> List.of("backup", "container", "rootfs");
                    case VOLUME -> List.of("backup", "volume");
                    case BUCKET -> List.of("backup", "bucket");
                };
        disks.add(new Disk(root, "/", "", ""));
        if (instance != null) {
            ids.put("", IdMap.of(instance.config()));
            new TreeMap<>(instance.expandedDevices())
                    .forEach((name, keys) -> add(name, new DeviceReferences(keys)));
        } else if (volume != null) {
            ids.put("", IdMap.of(volume.config()));
        }
    }

    private void add(String name, DeviceReferences device) {
        var source = device.get("source");
        if (device.type().equals("disk") && !source.isEmpty() && !device.get("path").isEmpty()) {
            disks.add(
                    new Disk(
                            List.of("backup", name, "volume"),
                            device.get("path"),
                            device.pool().isEmpty() ? source : device.pool() + "/" + source,
                            device.volume()));
        }
    }

    /// Returns the root, and then the attached disks. An archive holds only dependent volumes.
    List<Disk> disks() {
        return disks;
    }

    IdMap ids(Disk disk) {
        return ids.getOrDefault(disk.volume(), IdMap.NONE);
    }

    /// Takes the ID maps from [#INDEX], which describes the moment of the files. The manifest's
    /// record may be older, and remains if the index cannot be read.
    void describe(String index) {
        try {
            var config = YamlReader.read(index).get("config");
            Stream.concat(
                            Stream.of("container", "instance", "volume").map(config::get),
                            config.get("volumes").items().stream())
                    .filter(YamlNode::isMap)
                    .findFirst()
                    .ifPresent(own -> ids.put("", idsOf(own)));
            for (var dependent : config.get("dependent_volumes").items()) {
                var volume = dependent.get("volume");
                ids.put(volume.get("name").text(), idsOf(volume));
            }
        } catch (YamlException _) {
            // An index with many snapshots can exceed the reader's limits.
        }
    }

    private static IdMap idsOf(YamlNode record) {
        var keys = new HashMap<String, String>();
        record.get("config").entries().forEach((key, value) -> keys.put(key, value.text()));
        return IdMap.of(keys);
    }
}
