package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.api.Project;
import dev.pileus.api.Server;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.instances.copies.DeviceFilters;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/// A custom volume with the sorted names of its snapshots.
record VolumeReading(String pool, StorageVolume volume, List<String> snapshots) {
    /// Reads a volume; blocks.
    ///
    /// @param wanted its location may be empty if only one member has that name
    /// @throws FailedException unless there is exactly one such volume
    static VolumeReading read(ServerApi server, Entity.Volume wanted) {
        var found =
                server.volumes().list(wanted.project(), wanted.pool()).stream()
                        .filter(one -> one.name().equals(wanted.name()))
                        .filter(one ->
                                one.location().isEmpty()
                                        || List.of("", one.location()).contains(wanted.location()))
                        .toList();
        if (found.size() != 1) {
            throw new FailedException(
                    Phrase.of(
                            found.isEmpty() ? "plan.missing" : "transfer.volume.ambiguous",
                            wanted.pool() + "/" + wanted.name()));
        }
        var volume = inProject(found.getFirst(), wanted.project());
        return new VolumeReading(
                wanted.pool(),
                volume,
                server.volumes().snapshots(wanted.pool(), volume).stream().sorted().toList());
    }

    /// Completes a listed volume, since LXD 5.0 does not name the project.
    static StorageVolume inProject(StorageVolume listed, String project) {
        return new StorageVolume(
                listed.config(),
                listed.description(),
                listed.name(),
                listed.type(),
                listed.usedBy(),
                listed.location(),
                listed.contentType(),
                listed.project().isEmpty() ? project : listed.project(),
                listed.createdAt());
    }

    /// Reads the volumes that an instance or its profiles attach; blocks.
    static List<VolumeReading> attached(ServerApi server, Instance instance) {
        return instance.expandedDevices().values().stream()
                .filter(disk -> DeviceFilters.isVolume(disk) && !DeviceFilters.isDependent(disk))
                .map(disk ->
                        new Entity.Volume(
                                disk.getOrDefault("pool", ""),
                                instance.project(),
                                name(disk),
                                instance.location()))
                .distinct()
                .sorted(
                        Comparator.comparing(Entity.Volume::pool)
                                .thenComparing(Entity.Volume::name))
                .map(one -> read(server, one))
                .toList();
    }

    /// Returns the name of the volume that a disk attaches, without a path within it.
    static String name(Map<String, String> disk) {
        return disk.getOrDefault("source", "").replaceFirst("/.*", "");
    }

    /// Returns the names of the backups that the server stores of it, if it tells them; blocks.
    Optional<List<String>> storedBackups(ServerApi server) {
        var path = Exportable.of(this).source().path("backups");
        var calls = server.collections().at(volume.location());
        return Reads.attempt(() -> calls.list(path, volume.project(), JsonNode.class))
                .map(all ->
                        all.stream().map(one -> one.path("name").asString("")).sorted().toList());
    }

    /// Returns whether an export may lack files, which no comparison of exports would notice.
    boolean mayLoseFiles(Server server) {
        return volume.contentType().equals(StorageVolume.FILESYSTEM)
                && Capabilities.of(server).archives().exportSkipsVolumeFiles();
    }

    Entity.Volume entity() {
        return new Entity.Volume(pool, volume.project(), volume.name(), volume.location());
    }

    String title() {
        return pool + "/" + volume.name();
    }

    boolean isUsedBy(Instance instance) {
        return volume.usedBy().stream().anyMatch(url -> isUrlOf(instance, url));
    }

    /// Returns what uses it besides one instance, such as `profiles/web`.
    List<String> otherUsers(Instance instance) {
        return volume.usedBy().stream()
                .filter(url -> !isUrlOf(instance, url))
                .map(url -> url.replaceFirst("^/1\\.0/", ""))
                .toList();
    }

    private static boolean isUrlOf(Instance instance, String url) {
        var project =
                url.contains("project=")
                        ? url.replaceFirst(".*project=([^&]*).*", "$1")
                        : Project.DEFAULT;
        return url.replaceFirst("\\?.*", "").equals("/1.0/instances/" + instance.name())
                && project.equals(instance.project());
    }

    /// Returns whether this is the same volume, with the same keys and snapshots.
    boolean isConfiguredAs(VolumeReading earlier) {
        return volume.createdAt().equals(earlier.volume.createdAt())
                && volume.writable().equals(earlier.volume.writable())
                && snapshots.equals(earlier.snapshots);
    }

    /// Names the snapshots, and the keys that no driver owns, which a copy lacks or has otherwise.
    List<String> missingIn(VolumeReading copy) {
        var equal = new TreeMap<String, Boolean>();
        equal.put("content_type", volume.contentType().equals(copy.volume.contentType()));
        snapshots.forEach(name -> equal.put("snapshots/" + name, copy.snapshots.contains(name)));
        volume.config()
                .forEach((key, value) -> {
                    if (key.matches("(security|snapshots|user)\\..*")) {
                        equal.put(key, value.equals(copy.volume.config().get(key)));
                    }
                });
        equal.values().removeIf(same -> same);
        return List.copyOf(equal.keySet());
    }
}
