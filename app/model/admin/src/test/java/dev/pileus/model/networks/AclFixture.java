package dev.pileus.model.networks;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.SampleImages;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.networks.acl.AclRule;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.networks.acl.NetworkAclKind;
import dev.pileus.model.resources.ResourceLists;
import dev.pileus.model.resources.edits.ConfigChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.node.ObjectNode;

/// Lists recorded from Incus 7. The projects `default` and `own` each have a network `ovn0` with an
/// ACL `a`; `shared` has no networks of its own. `db` and `cache` are on a bridge, the latter
/// through the profile `lan`.
abstract class AclFixture {
    static final NetworkAcl.Id ACL = new NetworkAcl.Id("default", "a");
    static final Map<String, String> CLOSED_NIC =
            Map.of("type", "nic", "network", "br0", "security.acls", "empty");

    final Recorded recorded =
            Json.mapper()
                    .readValue(getClass().getResourceAsStream("/acl/incus7.json"), Recorded.class);
    final Scene scene = SampleImages.incus().extension("network_acl", "network_bridge_acl");

    record Recorded(
            List<NetworkAcl> acls,
            List<Network> networks,
            List<Instance> instances,
            List<Profile> profiles,
            List<Project> projects) {
        ClusterImage image(Scene scene) {
            var base = scene.image();
            var definitions =
                    new ClusterDefinitions(
                            List.of(), networks, List.of(), Map.of(), profiles, projects);
            var image =
                    new ClusterImage(
                            base.takenAt(),
                            base.link(),
                            base.server(),
                            base.cluster(),
                            base.members(),
                            List.of(),
                            instances,
                            List.of(),
                            List.of(),
                            List.of(),
                            base.unread(),
                            definitions,
                            Set.of(),
                            base.observations());
            return ResourceLists.add(image, NetworkAclKind.INSTANCE, acls);
        }
    }

    @BeforeEach
    void addAnEmptyAcl() {
        add("empty", "");
    }

    static <T> T changed(T resource, String pointer, String key, String value) {
        ObjectNode tree = Json.mapper().valueToTree(resource);
        tree.withObject(pointer).put(key, value);
        return Json.mapper().convertValue(tree, Json.mapper().constructType(resource.getClass()));
    }

    void add(String name, String ingress) {
        recorded.acls()
                .add(
                        new NetworkAcl(
                                name,
                                "default",
                                "",
                                rules(ingress),
                                List.of(),
                                Map.of(),
                                List.of()));
    }

    static List<AclRule> rules(String lines) {
        return Stream.of(lines.split("; "))
                .filter(line -> !line.isEmpty())
                .map(line -> AclRule.parse("action=" + line))
                .toList();
    }

    PlannedChange network(String name, Map<String, String> keys) {
        var config =
                new HashMap<>(
                        image().definitions().network("default", name).orElseThrow().config());
        config.putAll(keys);
        return plan(
                new ConfigChange.OfNetwork(
                        new Entity.Network("default", name), new ConfigUpdate("", config), ""));
    }

    PlannedChange plan(PlanRequest request) {
        return Planner.plan(request, PlanFacts.of(image(), ""));
    }

    ClusterImage image() {
        return recorded.image(scene);
    }

    static String row(PlannedChange plan, String instance) {
        return plan.sheet(PlanCase.ENGLISH).rows().stream()
                .filter(row -> row.subject().equals(instance))
                .findFirst()
                .orElseThrow()
                .action();
    }

    static String cautions(PlannedChange plan) {
        return LiveRequests.said(plan.cautions());
    }
}
