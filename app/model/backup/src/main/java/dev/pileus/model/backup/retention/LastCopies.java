package dev.pileus.model.backup.retention;

import dev.pileus.api.Json;
import dev.pileus.api.Project;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.StoredBackup;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// Finds the volumes that stay with the last copies of instances.
final class LastCopies {
    private LastCopies() {}

    /// Adds the volumes that the instances attach, so that both are restored from one backup.
    static List<BackupItem> withVolumes(List<BackupItem> chosen, StoredBackup backup) {
        var volumes =
                backup.items().stream()
                        .filter(one -> one.kind() == BackupItem.Kind.VOLUME)
                        .collect(Collectors.groupingBy(one -> List.of(one.pool(), one.name())));
        var all = new LinkedHashSet<>(chosen);
        for (var item : chosen) {
            for (var disk : disks(item).values()) {
                // The source is VOLUME/PATH on Incus, and may be custom/VOLUME on LXD.
                var parts = disk.getOrDefault("source", "").split("/", -1);
                var named =
                        Stream.of(parts)
                                .limit(parts[0].equals(StorageVolume.CUSTOM) ? 2 : 1)
                                .flatMap(name ->
                                        volumes
                                                .getOrDefault(
                                                        List.of(
                                                                disk.getOrDefault("pool", ""),
                                                                name),
                                                        List.of())
                                                .stream())
                                .filter(one ->
                                        List.of(item.project(), Project.DEFAULT)
                                                .contains(one.project()))
                                .toList();
                all.addAll(
                        preferring(
                                preferring(named, one -> one.project().equals(item.project())),
                                one -> one.member().equals(item.member())));
            }
        }
        return List.copyOf(all);
    }

    /// Returns a backup without what this class does not read of the server's records, which fill
    /// most of a manifest.
    static StoredBackup abridged(StoredBackup backup) {
        return new StoredBackup(
                backup.id(),
                backup.store(),
                backup.name(),
                backup.state(),
                backup.manifest().map(LastCopies::abridged),
                backup.problems());
    }

    private static BackupManifest abridged(BackupManifest manifest) {
        ObjectNode tree = Json.mapper().valueToTree(manifest);
        for (int index = 0; index < manifest.items().size(); index++) {
            var item = manifest.items().get(index);
            var origin = item.identity().origin();
            var node = (ObjectNode) tree.path("items").path(index);
            node.put("uuid", origin).remove("volume");
            if (item.instance() != null) {
                var instance =
                        node.putObject("instance").put("ephemeral", item.instance().ephemeral());
                instance.putObject("config").put("volatile.uuid", origin);
                instance.set("expanded_devices", Json.mapper().valueToTree(disks(item)));
            }
        }
        return Json.mapper().treeToValue(tree, BackupManifest.class);
    }

    private static Map<String, Map<String, String>> disks(BackupItem item) {
        var disks =
                new HashMap<>(
                        item.instance() == null ? Map.of() : item.instance().expandedDevices());
        disks.values()
                .removeIf(one -> !"disk".equals(one.get("type")) || !one.containsKey("source"));
        return disks;
    }

    private static List<BackupItem> preferring(List<BackupItem> all, Predicate<BackupItem> better) {
        return all.stream().anyMatch(better) ? all.stream().filter(better).toList() : all;
    }
}
