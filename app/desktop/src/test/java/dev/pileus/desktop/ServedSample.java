package dev.pileus.desktop;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.connections.Opening;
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
        var instances = Stream.concat(Stream.of(tied()), image.instances().stream()).toList();
        var odd = OddServer.start();
        var url = odd.connection().endpoints().getFirst().toString();
        var settings = new HashMap<>(config);
        settings.put("cluster.https_address", URI.create(url).getAuthority());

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
                                                "network_acl",
                                                "network_forward"))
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
        answers.put("/instances", instances);
        instances.forEach(one -> answers.put("/instances/" + one.name(), one));
        answers.put("/warnings", image.warnings());
        answers.put("/certificates", image.certificates());
        addDefinitions(answers);
        answers.put("/operations", Map.of());
        answers.put("/resources", Map.of());
        answers.forEach((path, answer) ->
                odd.tells("/1.0" + path, Json.mapper().writeValueAsString(answer)));
        return odd;
    }

    /// Replaces the pools and networks by one of each, named `half`, whose creation has failed.
    static void failCreations(OddServer server) {
        var answers = new HashMap<String, Object>();
        add(answers, "storage-pools", "half", Map.of("driver", "zfs", "status", "Errored"));
        add(
                answers,
                "networks",
                "half",
                Map.of("type", "bridge", "managed", true, "status", "Errored"));
        answers.forEach((path, answer) ->
                server.tells("/1.0" + path, Json.mapper().writeValueAsString(answer)));
    }

    /// Returns an instance with a long name and a reason not to move.
    private static Instance tied() {
        ObjectNode instance =
                Json.mapper()
                        .valueToTree(
                                SampleCluster.instance("accounting-warehouse-01", "node3", true));
        for (var devices : List.of("devices", "expanded_devices")) {
            instance.withObjectProperty(devices)
                    .putObject("licence-dongle")
                    .put("type", "unix-char")
                    .put("source", "/dev/ttyUSB0");
        }
        return Json.mapper().treeToValue(instance, Instance.class);
    }

    private static void addDefinitions(Map<String, Object> answers) {
        var root = Map.of("type", "disk", "path", "/", "pool", "local");
        add(answers, "storage-pools", "local", Map.of("driver", "zfs", "status", "Created"));
        add(
                answers,
                "networks",
                "incusbr0",
                Map.of(
                        "type",
                        "bridge",
                        "managed",
                        true,
                        "status",
                        "Created",
                        "config",
                        Map.of(
                                "ipv4.address",
                                "192.0.2.1/24",
                                "ipv6.address",
                                "2001:db8:4a7e:91c3::1/64")));
        add(
                answers,
                "images",
                "debian",
                Map.of(
                        "fingerprint",
                        "ab".repeat(32),
                        "type",
                        "virtual-machine",
                        "architecture",
                        "x86_64",
                        "aliases",
                        List.of(Map.of("name", "debian/13/cloud"))));
        add(answers, "profiles", "default", Map.of("devices", Map.of("root", root)));
        add(answers, "projects", "default", Map.of("config", Map.of("limits.instances", "50")));
        answers.put(
                "/networks/incusbr0/forwards",
                List.of(
                        Map.of(
                                "listen_address",
                                "198.51.100.120",
                                "ports",
                                List.of(
                                        Map.of(
                                                "protocol",
                                                "tcp",
                                                "listen_port",
                                                "80,443",
                                                "target_address",
                                                "192.0.2.110")))));
        answers.put("/networks/incusbr0/leases", List.of());
        add(answers, "network-acls", "web-from-office", Map.of());
    }

    private static void add(
            Map<String, Object> answers,
            String collection,
            String name,
            Map<String, Object> fields) {
        var item = new HashMap<>(fields);
        item.putAll(
                Map.of(
                        "name",
                        name,
                        "project",
                        "default",
                        "description",
                        "For the services of the shop"));
        answers.put("/" + collection, List.of(item));
        answers.put("/" + collection + "/" + name, item);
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
