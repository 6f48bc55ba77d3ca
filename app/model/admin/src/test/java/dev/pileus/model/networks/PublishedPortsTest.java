package dev.pileus.model.networks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.networks.acl.AclRule;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.resources.edits.ResourceRequest;
import dev.pileus.testkit.Slow;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/// Plans that publish, change or block ports.
@Slow
class PublishedPortsTest extends PortFixture {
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
        assertThat(LiveRequests.said(plan(DefinitionChange.deletion(FORWARD)).cautions()))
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

    private PlannedChange plan(PlanRequest request) throws Exception {
        try (var script = script();
                var client = script.client()) {
            return Planner.plan(request, PlanFacts.of(image(client), ""));
        }
    }
}
