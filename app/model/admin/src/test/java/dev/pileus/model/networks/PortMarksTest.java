package dev.pileus.model.networks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Network;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.hosts.services.HostAnswers;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.networks.acl.AclRule;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.Slow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the page of a network says of its published ports.
@Slow
class PortMarksTest extends PortFixture {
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
}
