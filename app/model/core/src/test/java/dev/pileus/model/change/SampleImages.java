package dev.pileus.model.change;

import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Cluster images with the groups and definitions that a [Scene] lacks.
public final class SampleImages {
    private SampleImages() {}

    public static Scene incus() {
        return Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3");
    }

    public static Scene lxd() {
        return Scene.of(Software.LXD_6_9, "m1", "m2", "m3");
    }

    /// Returns the image with the groups that its members name.
    public static ClusterImage grouped(Scene scene, Project... projects) {
        var image = scene.image();
        var members = new TreeMap<String, List<String>>();
        image.members()
                .forEach(member ->
                        member.member()
                                .groups()
                                .forEach(group ->
                                        members.computeIfAbsent(group, _ -> new ArrayList<>())
                                                .add(member.name())));
        var groups =
                members.entrySet().stream()
                        .map(group ->
                                new ClusterGroup(
                                        group.getKey(), "", group.getValue(), Map.of(), List.of()))
                        .toList();
        return with(image, groups, List.of(), List.of(projects));
    }

    public static ClusterImage withPools(Scene scene, StoragePool... pools) {
        return with(scene.image(), List.of(), List.of(pools), List.of());
    }

    private static ClusterImage with(
            ClusterImage image,
            List<ClusterGroup> groups,
            List<StoragePool> pools,
            List<Project> projects) {
        return with(
                image,
                groups,
                new ClusterDefinitions(pools, List.of(), List.of(), Map.of(), List.of(), projects));
    }

    public static ClusterImage with(
            ClusterImage image, List<ClusterGroup> groups, ClusterDefinitions definitions) {
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                image.server(),
                image.cluster(),
                image.members(),
                groups,
                image.instances(),
                image.operations(),
                image.warnings(),
                image.certificates(),
                image.unread(),
                definitions,
                Set.of(),
                image.observations());
    }
}
