package dev.pileus.model.forecast;

import dev.pileus.api.Cluster;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Observations;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What Incus 7.0.2 answered before and after evacuations of a virtual machine, with two members.
///
/// - `cold`: without `migration.stateful`; it was shut down, moved and started.
/// - `live`: with the key; it moved without a stop.
/// - `late`: a profile set the key while it ran; the evacuation failed with "Live migration
///   requires migration.stateful to be set to true".
public final class RecordedMachines {
    private RecordedMachines() {}

    record Answers(
            List<ClusterMember> members, List<Instance> instances, List<StoragePool> pools) {}

    public static ClusterImage image(String name) {
        var answers = read(name, Answers.class);
        return new ClusterImage(
                Instant.EPOCH,
                new Link.Connected("https://127.0.0.1:8443", true),
                read("server", Server.class),
                new Cluster("m1", true, List.of()),
                answers.members().stream()
                        .map(one ->
                                new MemberImage(one, Optional.empty(), List.of(), Optional.empty()))
                        .toList(),
                List.of(),
                answers.instances(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new ClusterDefinitions(
                        answers.pools(), List.of(), List.of(), Map.of(), List.of(), List.of()),
                Set.of(),
                Observations.NONE);
    }

    private static <T> T read(String name, Class<T> type) {
        var file = RecordedMachines.class.getResourceAsStream("/machines/" + name + ".json");
        return Json.mapper().readValue(file, type);
    }
}
