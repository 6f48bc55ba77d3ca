package dev.pileus.model.cluster.ties;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.StorageVolume;
import dev.pileus.client.ServerApi;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.server.StorageCapabilities;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A custom volume of a local pool that an instance has attached.
///
/// @param project the one that holds the volume, which may be the default project
public record AttachedVolume(String pool, String project, String name) {
    /// Returns the local volumes that can go with an instance to another member, by device name.
    /// Omits those that the server moves itself, and those that a profile attaches: servers delete
    /// none of these, and each member may be meant to have its own.
    public static SortedMap<String, AttachedVolume> movable(
            Instance instance, ClusterDefinitions definitions, Capabilities capabilities) {
        var volumes = new TreeMap<String, AttachedVolume>();
        var storage = capabilities.storage();
        instance.expandedDevices()
                .forEach((device, keys) ->
                        of(keys, instance.project(), definitions)
                                .filter(_ -> !isDependent(keys))
                                .filter(volume -> volume.isLocal(definitions, storage))
                                .filter(volume -> !volume.isInProfile(definitions))
                                .filter(volume ->
                                        storage.movesRestrictedVolumes()
                                                || !ProjectRules.of(definitions, volume.project)
                                                        .isRestricted())
                                .ifPresent(volume -> volumes.put(device, volume)));
        return volumes;
    }

    /// Returns whether a device attaches a volume that the server moves and deletes with its
    /// instance.
    public static boolean isDependent(Map<String, String> device) {
        return Flags.isOn(device.getOrDefault("dependent", ""));
    }

    /// Returns the volume that a device of an instance or profile attaches, if any.
    public static Optional<AttachedVolume> of(
            Map<String, String> device, String project, ClusterDefinitions definitions) {
        var pool = device.getOrDefault("pool", "");
        var source = device.getOrDefault("source", "");
        if (!"disk".equals(device.get("type")) || pool.isEmpty() || source.isEmpty()) {
            return Optional.empty();
        }
        var home = definitions.home(project, "features.storage.volumes");
        return Optional.of(new AttachedVolume(pool, home, source.split("/", -1)[0]));
    }

    private boolean isLocal(ClusterDefinitions definitions, StorageCapabilities storage) {
        return definitions.pool(pool).filter(known -> !storage.isShared(known)).isPresent();
    }

    private boolean isInProfile(ClusterDefinitions definitions) {
        for (var profile : definitions.profiles()) {
            for (var device : profile.devices().values()) {
                if (of(device, profile.project(), definitions).filter(this::equals).isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns the members that have a volume of this name.
    public Set<String> holders(ClusterDefinitions definitions) {
        return definitions.pool(pool).stream()
                .flatMap(known -> LocalVolume.in(known).stream())
                .filter(volume -> volume.name().equals(name) && volume.project().equals(project))
                .map(LocalVolume::member)
                .collect(Collectors.toSet());
    }

    /// Returns `POOL/NAME`, as the stock clients write it.
    public String title() {
        return pool + "/" + name;
    }

    /// Asks a member for the space that its volume takes; empty if it does not measure that.
    public Optional<Long> usage(ServerApi server, String member) {
        var path = ExportSource.volume(project, pool, member, name).path("state");
        return Reads.attempt(() ->
                        server.collections()
                                .at(member)
                                .get(path, project, StorageVolume.VolumeState.class))
                .map(state -> state.value().usage())
                .map(StorageVolume.VolumeState.Usage::used)
                .filter(used -> used > 0);
    }
}
