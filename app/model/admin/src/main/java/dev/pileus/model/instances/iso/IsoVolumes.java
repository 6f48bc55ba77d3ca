package dev.pileus.model.instances.iso;

import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Finds ISO files among custom volumes and disks. Only a volume's content type tells an ISO from a
/// data disk, and the cached state has no volumes.
public final class IsoVolumes {
    private static final String FEATURE = "features.storage.volumes";

    private IsoVolumes() {}

    /// Returns the project that holds the volumes of a project.
    public static String home(String project, ClusterImage image) {
        return image.definitions().home(project, FEATURE);
    }

    /// Returns the pools that can hold an ISO: those with block volumes.
    public static List<String> pools(ClusterImage image) {
        return ImportPlan.pools(image, false);
    }

    /// Returns whether a volume on a pool belongs to one member.
    public static boolean needsMember(String pool, ClusterImage image) {
        return !image.members().isEmpty()
                && image.definitions()
                        .pool(pool)
                        .filter(image.capabilities().storage()::isShared)
                        .isEmpty();
    }

    /// Lists the ISO volumes that the instances of a project can use; blocks.
    public static List<Entity.Volume> list(ServerApi server, String project, ClusterImage image) {
        return pools(image).stream()
                .flatMap(pool -> onPool(server, home(project, image), pool))
                .toList();
    }

    private static Stream<Entity.Volume> onPool(ServerApi server, String project, String pool) {
        return server.volumes().list(project, pool).stream()
                .filter(volume -> volume.contentType().equals(StorageVolume.ISO))
                .map(volume -> new Entity.Volume(pool, project, volume.name(), volume.location()));
    }

    /// Returns the device that boots a machine from a volume, before its root disk.
    public static Map<String, String> bootDevice(Entity.Volume volume) {
        return Map.of(
                "type",
                "disk",
                "pool",
                volume.pool(),
                "source",
                volume.name(),
                "boot.priority",
                "10");
    }

    /// Returns whether [#inserted] could find a device, without asking a server.
    public static boolean mayHaveOne(Instance instance) {
        return instance.isVirtualMachine()
                && instance.expandedDevices().values().stream()
                        .anyMatch(disk -> isHostIso(disk) || isWholeVolume(disk));
    }

    /// Returns the names of the devices that hold an ISO; blocks.
    public static List<String> inserted(ServerApi server, Instance instance) {
        return instance.expandedDevices().entrySet().stream()
                .filter(device -> isIso(server, instance, device.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static boolean isIso(ServerApi server, Instance instance, Map<String, String> disk) {
        if (!isWholeVolume(disk)) {
            return isHostIso(disk);
        }
        return onPool(server, instance.project(), disk.getOrDefault("pool", ""))
                .filter(volume ->
                        volume.location().isEmpty()
                                || volume.location().equals(instance.location()))
                .anyMatch(volume -> volume.name().equals(disk.get("source")));
    }

    private static boolean isWholeVolume(Map<String, String> device) {
        return isDrive(device) && device.containsKey("pool");
    }

    private static boolean isHostIso(Map<String, String> device) {
        return isDrive(device) && device.getOrDefault("source", "").matches("/.*\\.iso");
    }

    private static boolean isDrive(Map<String, String> device) {
        return "disk".equals(device.get("type")) && !device.containsKey("path");
    }
}
