package dev.pileus.desktop.map;

import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.api.Server;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.members.tokens.JoinPlacement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/// Variations of the sample cluster.
final class MapSamples {
    private MapSamples() {}

    static ClusterImage reachable(ClusterImage image, String name, Reachability reachability) {
        return mapped(image, one -> one.name().equals(name) ? one.with(reachability) : one);
    }

    /// Gives a member two processors and a load average.
    static ClusterImage loaded(ClusterImage image, String name, double average) {
        var load = new MemberLoad(OptionalDouble.of(average), 2, 1, 4, Optional.empty(), Map.of());
        return mapped(
                image,
                one ->
                        one.name().equals(name)
                                ? new MemberImage(
                                        one.member(),
                                        Optional.of(load),
                                        List.of(),
                                        Optional.empty())
                                : one);
    }

    static ClusterImage mapped(ClusterImage image, UnaryOperator<MemberImage> change) {
        return copy(image, image.members().stream().map(change).toList(), List.of(), Set.of());
    }

    static ClusterImage reading(Part part) {
        var image = SampleCluster.with(List.of());
        return copy(
                image, part == Part.MEMBERS ? List.of() : image.members(), List.of(), Set.of(part));
    }

    /// Adds a join token, whose card stands in the first lane.
    static ClusterImage expecting(String name) {
        var metadata =
                Map.of(
                        "serverName",
                        name,
                        "secret",
                        "s",
                        "fingerprint",
                        "f",
                        "addresses",
                        List.of("10.0.1.11:8443"),
                        "expiresAt",
                        SampleCluster.NOW.plusSeconds(10_000).toString());
        var token = Map.of("id", "t", "class", "token", "status_code", 103, "metadata", metadata);
        var image = SampleCluster.image();
        var operation = Json.mapper().convertValue(token, Operation.class);
        return copy(image, image.members(), List.of(operation), Set.of());
    }

    /// Returns the sample cluster with a server that is invited into cluster groups.
    static ClusterImage expectingIn(String name, List<String> groups) {
        var image = expecting(name);
        var expiry = SampleCluster.NOW.plusSeconds(10_000);
        var placement = new JoinPlacement(name, "default", groups, expiry, List.of(), List.of());
        ObjectNode server = Json.mapper().valueToTree(image.server());
        server.withObjectProperty("config").put(JoinPlacement.key(name), placement.value());
        return copy(
                image,
                Json.mapper().treeToValue(server, Server.class),
                image.members(),
                image.operations(),
                Set.of());
    }

    private static ClusterImage copy(
            ClusterImage image,
            List<MemberImage> members,
            List<Operation> operations,
            Set<Part> pending) {
        return copy(image, image.server(), members, operations, pending);
    }

    private static ClusterImage copy(
            ClusterImage image,
            Server server,
            List<MemberImage> members,
            List<Operation> operations,
            Set<Part> pending) {
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                server,
                image.cluster(),
                members,
                image.groups(),
                image.instances(),
                operations,
                image.warnings(),
                image.certificates(),
                image.unread(),
                image.definitions(),
                pending,
                image.observations());
    }
}
