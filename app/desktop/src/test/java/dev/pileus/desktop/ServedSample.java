package dev.pileus.desktop;

import dev.pileus.api.Json;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.store.MemberImage;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// Serves the lists of the sample cluster, in which node6 is offline, so that a console opens with
/// all its views. The other members have the address of this one server.
final class ServedSample {
    private ServedSample() {}

    static OddServer start(Map<String, String> config) throws Exception {
        var image = SampleCluster.image();
        var odd = OddServer.start();
        var url = odd.connection().endpoints().getFirst().toString();
        var settings = new HashMap<>(config);
        settings.put("cluster.https_address", URI.create(url).getAuthority());
        var definitions = image.definitions();
        var answers = new HashMap<String, Object>();
        answers.put(
                "",
                Map.of(
                        "auth",
                        "trusted",
                        "config",
                        settings,
                        "api_extensions",
                        Stream.concat(
                                        image.server().apiExtensions().stream(),
                                        Stream.of(
                                                "instances_placement_scriptlet",
                                                "instance_all_projects",
                                                "network_acl"))
                                .toList(),
                        "environment",
                        Map.of(
                                "server",
                                "incus",
                                "server_version",
                                "6.0.4",
                                "server_name",
                                "node1",
                                "server_clustered",
                                true)));
        answers.put("/cluster", image.cluster());
        answers.put(
                "/cluster/members",
                image.members().stream().map(one -> at(one, one.isSilent() ? "" : url)).toList());
        image.members()
                .forEach(one -> answers.put("/cluster/members/" + one.name() + "/state", Map.of()));
        answers.put("/cluster/groups", image.groups());
        answers.put("/instances", image.instances());
        image.instances().forEach(one -> answers.put("/instances/" + one.name(), one));
        answers.put("/warnings", image.warnings());
        answers.put("/certificates", image.certificates());
        answers.put("/storage-pools", definitions.pools());
        answers.put("/networks", definitions.networks());
        answers.put("/images", definitions.images());
        answers.put("/profiles", definitions.profiles());
        answers.put("/projects", definitions.projects());
        answers.put("/network-acls", List.of(Map.of("name", "web-from-office")));
        answers.put("/operations", Map.of());
        answers.put("/resources", Map.of());
        answers.forEach((path, answer) ->
                odd.tells("/1.0" + path, Json.mapper().writeValueAsString(answer)));
        return odd;
    }

    /// Shows the server in a window, and waits until it is read.
    static void connect(LiveConsole window, OddServer server) throws IOException {
        window.show(
                ((Opening.Opened) window.services().connector().open(server.connection()))
                        .cluster());
        window.awaitShown(
                "the cluster",
                () -> !window.image().instances().isEmpty() && window.image().pending().isEmpty());
    }

    private static ObjectNode at(MemberImage member, String url) {
        return Json.mapper().<ObjectNode>valueToTree(member.member()).put("url", url);
    }
}
