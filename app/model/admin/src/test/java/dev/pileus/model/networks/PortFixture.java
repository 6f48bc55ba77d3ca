package dev.pileus.model.networks;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.SampleImages;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.hosts.services.HostAnswers;
import dev.pileus.model.resources.ResourceLists;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.node.ObjectNode;

/// Answers recorded from Incus 7. `web` has 198.51.100.2 on `ovn0`, whose ACL `a` allows the TCP
/// ports 80 and 443.
public abstract class PortFixture {
    protected static final ForwardKind KIND = ForwardKind.INSTANCE;
    protected static final ForwardKind.Id FORWARD =
            new ForwardKind.Id("default", "ovn0", "192.0.2.130", "");
    protected static final String WEB =
            "protocol=tcp listen_port=8080 target_address=198.51.100.2 target_port=80";
    static final String STRAY = WEB + " target_address=198.51.100.77";

    final AclFixture.Recorded recorded =
            Json.mapper()
                    .readValue(
                            getClass().getResourceAsStream("/acl/incus7.json"),
                            AclFixture.Recorded.class);
    protected final ObjectNode answers =
            (ObjectNode)
                    Json.mapper()
                            .readTree(getClass().getResourceAsStream("/acl/incus7-ports.json"));
    final Scene scene =
            SampleImages.incus()
                    .extension(
                            "network_acl",
                            "network_forward",
                            "network_load_balancer",
                            "network_load_balancer_state");

    HostAnswers hosts = HostAnswers.NONE;

    @BeforeEach
    void giveWebTheMacAddressOfItsLease() {
        changeWeb(web ->
                web.withObject("config")
                        .set(
                                "volatile.eth0.hwaddr",
                                answers.path("instances/web/state").at("/network/eth0/hwaddr")));
    }

    void changeWeb(Consumer<ObjectNode> change) {
        recorded.instances()
                .replaceAll(one ->
                        one.name().equals("web") ? changed(one, Instance.class, change) : one);
    }

    static <T> T changed(T value, Class<T> type, Consumer<ObjectNode> change) {
        ObjectNode json = Json.mapper().valueToTree(value);
        change.accept(json);
        return Json.mapper().treeToValue(json, type);
    }

    String mark(String port) throws Exception {
        return mark(FORWARD, port);
    }

    String mark(NetworkItem.Id owner, String line) throws Exception {
        try (var script = script();
                var client = script.client()) {
            var image = image(client);
            var port = JsonFields.parse(line);
            var survey =
                    NetworkSurvey.read(
                            client,
                            image.definitions().network("default", "ovn0").orElseThrow(),
                            image);
            var mark = new PortMarks(survey).of(PortRoute.of(owner, port, List.of(port)));
            return mark.tone() + " " + LiveRequests.said(List.of(mark));
        }
    }

    protected Script script() throws Exception {
        var script = Script.start().answers("/1.0/networks/br0/forwards", "[]");
        answers.forEachEntry((path, answer) -> script.answers("/1.0/" + path, answer.toString()));
        return script;
    }

    protected ClusterImage image(ServerApi server) {
        var image = recorded.image(scene).withObservation(hosts);
        image = ResourceLists.add(image, KIND, KIND.list(server, image));
        return ResourceLists.add(
                image, LoadBalancerKind.INSTANCE, LoadBalancerKind.INSTANCE.list(server, image));
    }
}
