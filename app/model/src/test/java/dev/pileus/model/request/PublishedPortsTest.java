package dev.pileus.model.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.client.ServerApi;
import dev.pileus.model.actions.Script;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.internal.briefing.Briefings;
import dev.pileus.model.internal.edits.ResourceRequest;
import dev.pileus.model.internal.network.ForwardKind;
import dev.pileus.model.internal.network.JsonFields;
import dev.pileus.model.internal.network.LoadBalancerKind;
import dev.pileus.model.internal.network.NetworkItem;
import dev.pileus.model.internal.network.NetworkSurvey;
import dev.pileus.model.internal.network.PortMarks;
import dev.pileus.model.internal.network.PortRoute;
import dev.pileus.model.internal.network.TrafficPath;
import dev.pileus.model.internal.network.acl.AclRule;
import dev.pileus.model.internal.network.acl.NetworkAcl;
import dev.pileus.model.internal.planning.PlanFacts;
import dev.pileus.model.internal.planning.PlanRequest;
import dev.pileus.model.internal.planning.Planner;
import dev.pileus.model.internal.resource.ResourceLists;
import dev.pileus.model.internal.state.Observations;
import dev.pileus.model.internal.wiring.Requests;
import dev.pileus.model.plan.Scene;
import dev.pileus.model.planfile.PlanFormat;
import dev.pileus.model.planfile.PlannedCluster;
import dev.pileus.model.planfile.SavedPlan;
import dev.pileus.model.services.internal.HostAnswers;
import dev.pileus.model.services.internal.HostServices;
import dev.pileus.model.services.internal.ServiceAnswer;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/// Marks and plans on answers recorded from Incus 7. `web` has 198.51.100.2 on `ovn0`, whose ACL
/// `a` allows the TCP ports 80 and 443.
@Slow
class PublishedPortsTest {
    private static final ForwardKind KIND = ForwardKind.INSTANCE;
    private static final ForwardKind.Id FORWARD =
            new ForwardKind.Id("default", "ovn0", "192.0.2.130", "");
    private static final String WEB =
            "protocol=tcp listen_port=8080 target_address=198.51.100.2 target_port=80";
    private static final String STRAY = WEB + " target_address=198.51.100.77";

    private final AclPlanTest.Recorded recorded =
            Json.mapper()
                    .readValue(
                            getClass().getResourceAsStream("/acl/incus7.json"),
                            AclPlanTest.Recorded.class);
    private final ObjectNode answers =
            (ObjectNode)
                    Json.mapper()
                            .readTree(getClass().getResourceAsStream("/acl/incus7-ports.json"));
    private final Scene scene =
            SampleImages.incus()
                    .extension(
                            "network_acl",
                            "network_forward",
                            "network_load_balancer",
                            "network_load_balancer_state");

    private HostAnswers hosts = HostAnswers.NONE;

    @BeforeEach
    void giveWebTheMacAddressOfItsLease() {
        changeWeb(web ->
                web.withObject("config")
                        .set(
                                "volatile.eth0.hwaddr",
                                answers.path("instances/web/state").at("/network/eth0/hwaddr")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    allow protocol=tcp destination_port=80     | 80    | OK      | a allows it
                    allow source=@external                     | 80    | OK      | a allows it
                    allow destination=198.51.100.2             | 80    | OK      | a allows it
                    allow; drop source=203.0.113.0/24          | 80    | OK      | only some connections
                    allow protocol=tcp destination_port=8080   | 80    | CAUTION | No rule
                    allow protocol=udp                         | 80    | CAUTION | No rule
                    allow source=@internal                     | 80    | CAUTION | No rule
                    allow source=::/0                          | 80    | CAUTION | No rule
                    allow destination=198.51.100.3             | 80    | CAUTION | No rule
                    allow state=disabled                       | 80    | CAUTION | No rule
                    allow; reject protocol=tcp                 | 80    | CAUTION | blocks it
                    allow protocol=tcp destination_port=80     | 80-81 | CAUTION | some of these ports
                    allow source=$office                       | 80    | NEUTRAL | may block it
                    allow-stateless                            | 80    | NEUTRAL | may block it
                    """)
    void judgesTheRulesByTheTarget(String rules, String ports, Tone tone, String text)
            throws Exception {
        var update =
                new NetworkAcl.Update(
                        "",
                        Stream.of(rules.split("; "))
                                .map(line -> AclRule.parse("action=" + line))
                                .toList(),
                        List.of(),
                        Map.of());
        recorded.acls().replaceAll(acl -> update.named(acl.id()));
        assertThat(mark(WEB + " target_port=" + ports)).startsWith(tone.name()).contains(text);
    }

    @Test
    void judgesTheRulesOfTheUplinkByTheListenPort() throws Exception {
        recorded.networks()
                .replaceAll(one ->
                        one.name().equals("uplink")
                                ? changed(
                                        one,
                                        Network.class,
                                        json -> json.withObject("config").put("security.acls", "a"))
                                : one);
        assertThat(mark(WEB)).contains("No rule");
        assertThat(mark(WEB + " listen_port=443")).startsWith("OK");
    }

    @Test
    void deniesAHolderOnlyIfEveryInstanceIsVisible() throws Exception {
        assertThat(mark(STRAY)).isEqualTo("CAUTION No instance has this address");
        scene.restricted();
        assertThat(mark(STRAY)).startsWith("NEUTRAL Unknown");
    }

    @Test
    void callsANetworkEmptyOnlyIfEveryInstanceIsVisible() throws Exception {
        recorded.instances().clear();
        assertThat(path()).contains("No instances");
        scene.restricted();
        assertThat(path()).contains("Instances unknown").doesNotContain("No instances");
    }

    private String path() throws Exception {
        try (var script = script();
                var client = script.client()) {
            var image = image(client);
            var network = image.definitions().network("default", "ovn0").orElseThrow();
            return LiveRequests.said(TrafficPath.of(NetworkSurvey.read(client, network, image)));
        }
    }

    @Test
    void doubtsASelfAssignedAddressBehindAnIpFilter() throws Exception {
        answers.withObjectProperty("instances/web/state")
                .withObject("/network/eth0/addresses/0")
                .put("address", "198.51.100.77");
        assertThat(mark(STRAY)).startsWith("OK");
        changeWeb(web ->
                web.withObject("/expanded_devices/eth0").put("security.ipv4_filtering", "true"));
        assertThat(mark(STRAY)).startsWith("NEUTRAL Unknown");
    }

    @Test
    void doubtsAPortBehindAFailedController() throws Exception {
        var text = Phrase.verbatim("");
        var fault = new ServiceAnswer.Fault("controller@m1", false, true, false, text);
        hosts =
                new HostAnswers(
                        Map.of(
                                new HostAnswers.Question(HostServices.OVN_DATABASES, "m1"),
                                new ServiceAnswer(
                                        ServiceAnswer.State.YES,
                                        text,
                                        List.of(fault),
                                        Optional.of(scene.image().takenAt()))));
        assertThat(mark(WEB)).startsWith("NEUTRAL Unknown: ovn-controller on m1");
    }

    @Test
    void doesNotJudgeAMachineWithoutAnAgent() throws Exception {
        changeWeb(web -> web.put("type", "virtual-machine"));
        answers.withObjectProperty("instances/web/state").put("processes", -1);
        assertThat(mark(STRAY)).contains("Unknown", "web may have this address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"instance", "gateway", "acl", "member", "list"})
    void saysUnknownWithoutEvidence(String missing) throws Exception {
        switch (missing) {
            case "instance" -> answers.remove("instances/web/state");
            case "gateway" -> answers.remove("networks/ovn0/state");
            case "acl" -> recorded.acls().clear();
            case "member" -> scene.silent("m1");
            default -> scene.unread(UnreadPart.Part.INSTANCES, "timeout");
        }
        assertThat(mark(WEB)).startsWith("NEUTRAL Unknown");
    }

    @Test
    void doesNotTakeTheHealthOfTheListenPortForThatOfTheTarget() throws Exception {
        var id = new LoadBalancerKind.Id("default", "ovn0", "192.0.2.131");
        assertThat(mark(id, WEB + " name=web")).startsWith("OK Healthy");
        assertThat(mark(id, WEB + " name=web listen_port=80 target_port=443"))
                .startsWith("NEUTRAL Unknown");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    listen_port=8000-8100                 | overlaps
                    listen_port=70000                     | not a list of ports
                    listen_port=1 target_port=http        | not a list of ports
                    listen_port=1 target_address=10.0.0.1 | not an IPv4 address of ovn0
                    listen_port=1 target_address=fd00::1  | not an IPv4 address of ovn0
                    """)
    void refusesAFaultyPort(String change, String text) throws Exception {
        var plan =
                plan(
                        new ResourceRequest.Edit(
                                FORWARD,
                                ports(WEB).with(JsonFields.parse(WEB + " " + change)),
                                ""));
        assertThat(LiveRequests.said(plan.obstacles())).contains(text);
    }

    @Test
    void thePlanRepeatsAWarningThatNeedsTheGuestsAddresses() throws Exception {
        try (var script = script();
                var client = script.client()) {
            var image = image(client);
            var request = new ResourceRequest.Edit(FORWARD, ports(STRAY), "");
            var need = new ResourceRequest.Inspection(FORWARD);
            var facts = PlanFacts.of(image, "").with(need, KIND.inspect(client, FORWARD, image));

            assertThat(request.needs(image)).containsExactly(need);
            assertThat(LiveRequests.said(Planner.plan(request, facts).cautions()))
                    .contains("No instance has this address");
        }
    }

    @Test
    void namesThePortsThatWillEnd() throws Exception {
        assertThat(
                        LiveRequests.said(
                                plan(new ResourceRequest.Edit(FORWARD, ports(WEB), "")).cautions()))
                .contains("192.0.2.130:8081 will no longer lead to")
                .doesNotContain("8080");
        assertThat(LiveRequests.said(plan(Requests.deletion(FORWARD)).cautions()))
                .contains(":8080", ":8081", ":8082");
    }

    @Test
    void warnsOfAForwardThatTakesTheApiPortOfAMember() throws Exception {
        scene.member("m2", "url", "https://192.0.2.5:8443");
        var id = new ForwardKind.Id("default", "br0", "192.0.2.5", "m2");
        var port = "protocol=tcp target_address=10.99.0.2 listen_port=";
        assertThat(
                        LiveRequests.said(
                                plan(new ResourceRequest.Create(id, ports(port + "8000-9000")))
                                        .cautions()))
                .contains("m2 may become unreachable");
        assertThat(
                        LiveRequests.said(
                                plan(new ResourceRequest.Create(id, ports(port + "80")))
                                        .cautions()))
                .doesNotContain("unreachable");
    }

    @Test
    void warnsOfAForwardOnTheAddressOfAnotherMember() throws Exception {
        scene.member("m2", "url", "https://192.0.2.5:8443");
        var port = ports("protocol=tcp target_address=10.99.0.2 listen_port=80");
        var astray = new ForwardKind.Id("default", "br0", "192.0.2.5", "m1");
        var home = new ForwardKind.Id("default", "br0", "192.0.2.5", "m2");

        assertThat(LiveRequests.said(plan(new ResourceRequest.Create(astray, port)).cautions()))
                .contains("belongs to m2, but the forward is on m1");
        assertThat(LiveRequests.said(plan(new ResourceRequest.Create(home, port)).cautions()))
                .doesNotContain("belongs to");
    }

    /// All routes lead to port 80, and the forward's port 8080 to that of `web`. The other targets
    /// may be leases of `blog`.
    @Test
    void anAclEditNamesThePortsThatItBlocks() throws Exception {
        Consumer<ObjectNode> start = json -> json.put("status", "Running").put("status_code", 103);
        recorded.instances().replaceAll(one -> changed(one, Instance.class, start));
        assertThat(blockedIfOnlyAllowing("80")).isEmpty();
        assertThat(blockedIfOnlyAllowing("443"))
                .singleElement()
                .asString()
                .contains("192.0.2.130:8080", "may stop answering ACL a will block");

        changeWeb(web -> {
            web.withObject("/expanded_devices/eth0").put("ipv4.address", "198.51.100.2");
            web.withObject("devices").set("eth0", web.at("/expanded_devices/eth0"));
        });
        assertThat(blockedIfOnlyAllowing("80")).isEmpty();
        assertThat(blockedIfOnlyAllowing("443"))
                .satisfiesExactly(
                        line ->
                                assertThat(line)
                                        .startsWith("DOWN 192.0.2.130:8080 stops answering"),
                        line ->
                                assertThat(line)
                                        .contains(
                                                "192.0.2.130:8081", "192.0.2.131:80", "may stop"));
    }

    @Test
    void anAclEditNamesThePortOfAStoppedInstance() throws Exception {
        changeWeb(web -> {
            web.put("status", "Stopped").put("status_code", 102);
            web.withObject("/expanded_devices/eth0").put("ipv4.address", "198.51.100.2");
            web.withObject("devices").set("eth0", web.at("/expanded_devices/eth0"));
        });

        assertThat(mark(WEB)).isEqualTo("CAUTION web is not running");
        assertThat(mark(WEB + " target_port=22"))
                .isEqualTo("CAUTION web is not running. No rule of ACL a allows it");
        assertThat(blockedIfOnlyAllowing("80")).isEmpty();
        assertThat(blockedIfOnlyAllowing("443"))
                .singleElement()
                .asString()
                .startsWith("NOTE 192.0.2.130:8080 will not answer once its instance runs");
    }

    private List<String> blockedIfOnlyAllowing(String port) throws Exception {
        var rule = AclRule.parse("action=allow protocol=tcp destination_port=" + port);
        var update = new NetworkAcl.Update("", List.of(rule), List.of(), Map.of());
        var edit = new ResourceRequest.Edit(new NetworkAcl.Id("default", "a"), update, "");
        try (var script = script();
                var client = script.client()) {
            return Briefings.effects(plan(edit), image(client)).stream()
                    .filter(line -> line.contains("answer"))
                    .toList();
        }
    }

    @Test
    void keepsUnknownFieldsThroughASavedPlan(@TempDir Path folder) throws Exception {
        var stored = (ObjectNode) answers.path("networks/ovn0/forwards").path(0);
        stored.put("later", 1).withObject("/ports/0").put("weight", 3);
        answers.set("networks/ovn0/forwards/192.0.2.130", stored);
        try (var script = script();
                var client = script.client()) {
            var image = image(client);
            var context = PlanningContext.of("");
            var file = folder.resolve("plan.yaml");
            var request = KIND.publish(client, FORWARD, JsonFields.parse(WEB + " listen_port=9"));
            PlanFormat.save(
                    SavedPlan.of(
                            Requests.plannable(request),
                            image,
                            context,
                            new PlannedCluster("test", "", "ab".repeat(32), image.memberNames()),
                            PlanCase.ENGLISH),
                    file);
            var opened = PlanFormat.open(file).request();
            assertThat(Requests.of(opened)).isEqualTo(request);
            ((StepPlan) opened.plan(image, context)).steps().getFirst().task().run(client);
            assertThat(script.requests().getLast())
                    .startsWith("PUT")
                    .contains("\"later\":1", "\"weight\":3", "\"listen_port\":\"9\"");
        }
    }

    @Test
    void aSurveyIsOutdatedOnceATargetStops() throws Exception {
        try (var script = script();
                var client = script.client()) {
            var image = image(client);
            var network = image.definitions().network("default", "ovn0").orElseThrow();
            var outdatedBy = NetworkSurvey.read(client, network, image).outdatedBy();

            changeWeb(web -> web.put("description", "shop"));
            assertThat(outdatedBy.test(image(client))).isFalse();
            changeWeb(web -> web.put("status", "Stopped").put("status_code", 102));
            assertThat(outdatedBy.test(image(client))).isTrue();
            assertThat(outdatedBy.test(ClusterImage.nothing())).isTrue();
        }
    }

    private void changeWeb(Consumer<ObjectNode> change) {
        recorded.instances()
                .replaceAll(one ->
                        one.name().equals("web") ? changed(one, Instance.class, change) : one);
    }

    private static <T> T changed(T value, Class<T> type, Consumer<ObjectNode> change) {
        ObjectNode json = Json.mapper().valueToTree(value);
        change.accept(json);
        return Json.mapper().treeToValue(json, type);
    }

    @Test
    void aPortGoesDownOnlyIfNoRouteServesItAfterwards() throws Exception {
        var other = ports(WEB + " listen_port=9999");
        try (var script = script();
                var client = script.client()) {
            var image = image(client);
            var wider =
                    KIND.writable(KIND.find(FORWARD, image).orElseThrow())
                            .with(JsonFields.parse(WEB + " listen_port=9999"));

            assertThat(
                            Briefings.effects(
                                            plan(new ResourceRequest.Delete(List.of(FORWARD))),
                                            image)
                                    .getFirst())
                    .matches("DOWN .*192.0.2.130:8080.* answering");
            assertThat(
                            Briefings.effects(
                                            plan(new ResourceRequest.Edit(FORWARD, other, "")),
                                            image)
                                    .getFirst())
                    .matches("DOWN .*192.0.2.130:8080.* answering");
            assertThat(Briefings.effects(plan(new ResourceRequest.Edit(FORWARD, wider, "")), image))
                    .isEmpty();
        }
    }

    private static ForwardKind.Update ports(String line) {
        return ForwardKind.Update.EMPTY.with(JsonFields.parse(line));
    }

    private String mark(String port) throws Exception {
        return mark(FORWARD, port);
    }

    private String mark(NetworkItem.Id owner, String line) throws Exception {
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

    private PlannedChange plan(PlanRequest request) throws Exception {
        try (var script = script();
                var client = script.client()) {
            return Planner.plan(request, PlanFacts.of(image(client), ""));
        }
    }

    private Script script() throws Exception {
        var script = Script.start().answers("/1.0/networks/br0/forwards", "[]");
        answers.forEachEntry((path, answer) -> script.answers("/1.0/" + path, answer.toString()));
        return script;
    }

    private ClusterImage image(ServerApi server) {
        var image = Observations.add(recorded.image(scene), hosts);
        image = ResourceLists.add(image, KIND, KIND.list(server, image));
        return ResourceLists.add(
                image, LoadBalancerKind.INSTANCE, LoadBalancerKind.INSTANCE.list(server, image));
    }
}
