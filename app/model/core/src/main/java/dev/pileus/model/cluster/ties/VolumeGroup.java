package dev.pileus.model.cluster.ties;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The instances of one member that must move together, and the local volumes that join them.
public record VolumeGroup(List<Instance> instances, List<AttachedVolume> volumes) {
    public VolumeGroup {
        instances = List.copyOf(instances);
        volumes = List.copyOf(volumes);
    }

    /// Returns an instance without its volumes.
    public static VolumeGroup alone(Instance instance) {
        return new VolumeGroup(List.of(instance), List.of());
    }

    /// Returns an instance, its movable volumes, the other users of those, and so on.
    public static VolumeGroup of(ClusterImage image, Instance first) {
        var volumes = new LinkedHashSet<>(movable(image, first));
        if (volumes.isEmpty()) {
            return alone(first);
        }
        var instances = new LinkedHashMap<>(Map.of(InstanceKey.of(first), first));
        var neighbours = image.instancesOn(first.location());
        for (int known = 0; known < volumes.size(); ) {
            known = volumes.size();
            for (var neighbour : neighbours) {
                var attached = movable(image, neighbour);
                if (!Collections.disjoint(attached, volumes)) {
                    instances.putIfAbsent(InstanceKey.of(neighbour), neighbour);
                    volumes.addAll(attached);
                }
            }
        }
        return new VolumeGroup(List.copyOf(instances.values()), List.copyOf(volumes));
    }

    private static Collection<AttachedVolume> movable(ClusterImage image, Instance instance) {
        return AttachedVolume.movable(instance, image.definitions(), image.capabilities()).values();
    }

    public List<InstanceKey> keys() {
        return instances.stream().map(InstanceKey::of).toList();
    }

    /// Returns the first volume whose name is taken on a member.
    public Optional<AttachedVolume> takenOn(String member, ClusterDefinitions definitions) {
        return volumes.stream()
                .filter(volume -> volume.holders(definitions).contains(member))
                .findFirst();
    }
}
