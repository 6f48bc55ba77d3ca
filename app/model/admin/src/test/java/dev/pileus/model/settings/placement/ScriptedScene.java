package dev.pileus.model.settings.placement;

import dev.pileus.api.Json;
import dev.pileus.api.MemberState;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.Server;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.MemberReport;
import dev.pileus.model.cluster.MemberReport.PackedJson;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// Turns scenes into images of servers that run scriptlets, and whose members report figures.
public final class ScriptedScene {
    public static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private ScriptedScene() {}

    /// Returns a scriptlet whose function has these lines, the first of them as line 2.
    public static String script(String... lines) {
        return "def instance_placement(request, candidate_members):\n    "
                + String.join("\n    ", lines)
                + "\n";
    }

    public static ClusterImage image(Scene scene, String scriptlet) {
        return image(scene, scriptlet, 4);
    }

    /// The later a member is listed, the more memory it has free. A silent one reports nothing.
    static ClusterImage image(Scene scene, String scriptlet, int processors) {
        var image = scene.config(ScriptletSetup.KEY, scriptlet).image();
        var members = new ArrayList<MemberImage>();
        for (var one : image.members()) {
            var load = Optional.of(load(processors, members.size())).filter(_ -> one.answers());
            members.add(
                    new MemberImage(
                            one.member(),
                            load,
                            List.of(),
                            Optional.empty(),
                            one.reachability(),
                            Optional.empty()));
        }
        ObjectNode server = Json.mapper().valueToTree(image.server());
        var extensions = server.withArray("api_extensions").add("instances_placement_scriptlet");
        image.capabilities()
                .placement()
                .missingScriptletFunctions()
                .forEach(name -> extensions.add("instances_scriptlet_" + name));
        var profile =
                read(
                        "{\"name\":\"default\",\"project\":\"default\",\"config\":{\"user.tier\":\"gold\"}}",
                        Profile.class);
        var projects =
                Stream.of("default", "p", "q")
                        .map(name -> read("{\"name\":\"" + name + "\"}", Project.class));
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                Json.mapper().treeToValue(server, Server.class),
                image.cluster(),
                members,
                image.groups(),
                image.instances(),
                image.operations(),
                image.warnings(),
                image.certificates(),
                image.unread(),
                new ClusterDefinitions(
                        List.of(),
                        List.of(),
                        List.of(),
                        Map.of(),
                        List.of(profile),
                        projects.toList()),
                image.pending(),
                image.observations());
    }

    private static MemberLoad load(int processors, int free) {
        var state =
                read(
                        "{\"sysinfo\":{\"total_ram\":9000,\"free_ram\":" + free + "}}",
                        MemberState.class);
        var resources =
                Json.mapper()
                        .readTree(
                                "{\"memory\":{\"total\":9000,\"used\":%d},\"gpu\":{\"cards\":[%s]}}"
                                        .formatted(
                                                9000 - free,
                                                free == 2 ? "{\"vendor\":\"Acme\"}" : ""));
        return new MemberLoad(OptionalDouble.of(0), processors, 0, 9000, Optional.empty(), Map.of())
                .with(
                        new MemberReport(
                                Optional.of(state),
                                Optional.of(PackedJson.of(resources)),
                                Map.of()));
    }

    private static <T> T read(String json, Class<T> type) {
        return Json.mapper().readValue(json, type);
    }
}
