package dev.pileus.model.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BridgeSubnetsTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private Scene scene =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                    .member("m1", "url", "https://10.0.1.11:8443")
                    .member("m2", "url", "https://[fd00:1::12]:8443");

    @Test
    void refusesANewBridgeOnTheSubnetOfAMember() {
        assertThat(obstacles(create("bridge", "ipv4.address", "10.0.1.1/24")))
                .contains("10.0.1.0/24 holds the address of m1.");
        assertThat(obstacles(create("bridge", "ipv6.address", "fd00:1::1/64"))).contains("of m2.");
    }

    @Test
    void knowsALoneServerByTheAddressAtWhichItIsReached() {
        scene = Scene.of(Software.INCUS_NEWEST).standalone();
        scene.connectedAt("m1", "https://10.0.3.11:8443");

        assertThat(obstacles(create("bridge", "ipv4.address", "10.0.3.1/24"))).contains("of m1.");
    }

    @Test
    void acceptsOtherSubnetsAndNetworksThatTheHostsDoNotRoute() {
        assertThat(obstacles(create("bridge", "ipv4.address", "10.0.2.1/24"))).isEmpty();
        assertThat(obstacles(create("bridge", "ipv4.address", "auto"))).isEmpty();
        assertThat(obstacles(create("ovn", "ipv4.address", "10.0.1.1/24"))).isEmpty();
    }

    @Test
    void warnsOfANewBridgeThatOverlapsAnother() {
        scene.bridge("br0", Map.of("ipv4.address", "10.0.2.1/24"));

        assertThat(effects(create("bridge", "ipv4.address", "10.0.2.129/25")))
                .singleElement()
                .asString()
                .startsWith("DOWN br0 may be disrupted Its subnet 10.0.2.0/24 will overlap");
        assertThat(effects(create("bridge", "ipv4.address", "10.0.3.1/24"))).isEmpty();
        assertThat(effects(create("ovn", "ipv4.address", "10.0.2.1/24"))).isEmpty();
    }

    @Test
    void warnsOfAnEditThatMovesABridgeIntoAnother() {
        scene.bridge("br0", Map.of("ipv4.address", "10.0.2.1/24"))
                .bridge("br1", Map.of("ipv4.address", "10.0.3.1/24"))
                .add(Guest.stopped("web").on("m1").device("eth0", "type=nic", "network=br0"));

        assertThat(effects(edit("10.0.3.129/25")))
                .singleElement()
                .asString()
                .contains("br1 may be disrupted", "will overlap that of br0");
        assertThat(effects(edit("10.0.2.1/25"))).isEmpty();
    }

    @Test
    void refusesAnEditThatMovesAnUnusedBridgeThere() {
        scene.bridge("br0", Map.of("ipv4.address", "10.0.2.1/24"));

        assertThat(obstacles(edit("10.0.1.1/24"))).contains("of m1.");
    }

    @Test
    void acceptsAnEditOfABridgeOnWhichAMemberListens() {
        scene.bridge("br0", Map.of("ipv4.address", "10.0.1.11/24"));

        assertThat(obstacles(edit("10.0.1.11/23"))).isEmpty();
    }

    @Test
    void theReviewSaysThatAnOwnSubnetHasNoNat() {
        assertThat(subtitle(create("bridge", "ipv4.address", "10.0.2.1/24")))
                .contains("(bridge)", "NAT is off");
        assertThat(subtitle(create("bridge", "ipv4.address", "auto"))).doesNotContain("NAT");
    }

    @Test
    void theReviewOfADefinitionSaysThatItStoresNoAddress() {
        scene.status("Offline", "m3").silent("m3");

        assertThat(subtitle(create("bridge", "ipv4.address", "10.0.2.1/24")))
                .contains("do not store the settings of the first page")
                .doesNotContain("NAT");
    }

    @Test
    void anOvnNetworkIsNotCalledDefinedWhileAMemberIsSilent() {
        scene.status("Offline", "m3").silent("m3");
        var ovn = create("ovn", "ipv4.address", "10.0.2.1/24");

        assertThat(obstacles(ovn)).contains("No answer from m3.");
        assertThat(subtitle(ovn)).doesNotContain("only be defined");
    }

    private List<String> effects(PlanRequest request) {
        var image = scene.image();
        return Briefings.effects(Planner.plan(request, PlanFacts.of(image, "")), image);
    }

    private String subtitle(PlanRequest request) {
        return Planner.plan(request, PlanFacts.of(scene.image(), "")).sheet(ENGLISH).subtitle();
    }

    private String obstacles(PlanRequest request) {
        var plan = Planner.plan(request, PlanFacts.of(scene.image(), ""));
        return String.join(
                "\n", plan.obstacles().stream().map(why -> ENGLISH.text(why.sentences())).toList());
    }

    private static PlanRequest create(String type, String key, String address) {
        return new DefinitionChange.Define(
                new DefinitionRequest(
                        DefinitionRequest.Kind.NETWORK,
                        "default",
                        "lan",
                        type,
                        "",
                        Map.of(key, address),
                        Map.of(),
                        false,
                        List.of()));
    }

    private static PlanRequest edit(String address) {
        return new ConfigChange.OfNetwork(
                new Entity.Network("default", "br0"),
                new ConfigUpdate("", Map.of("ipv4.address", address)),
                "");
    }
}
