package dev.pileus.model.networks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.ties.BridgeForwards;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.networks.acl.NetworkAclKind;
import dev.pileus.model.resources.ResourceLists;
import dev.pileus.model.resources.edits.ResourceRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Plans that change the rules of an ACL.
class AclPlanTest extends AclFixture {
    /// The present rule allows TCP to the ports 80 and 443.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''                                                       | will be cut off
                    allow state=disabled                                     | will be cut off
                    allow; drop                                              | will be cut off
                    allow; reject source=0.0.0.0/1; drop source=128.0.0.0/1  | will be cut off
                    allow protocol=tcp source_port=1-9; drop protocol=tcp    | will be cut off
                    allow source=fd00::/8                                    | will be cut off
                    allow protocol=icmp6                                     | will be cut off
                    allow destination=10.0.0.0/8                             | will be cut off
                    allow source=empty; drop                                 | will be cut off
                    allow destination=198.51.100.7                           | may be cut off
                    allow; drop source=$blocked                              | may be cut off
                    allow-stateless                                          | may be cut off
                    allow; allow-stateless                                   | may be cut off
                    allow source=empty                                       | may lose some
                    allow source=@internal; drop source=@external            | may lose some
                    allow protocol=tcp destination_port=80-442               | may lose some
                    allow protocol=tcp destination_port=80-443 state=logged  | will have no further limit
                    allow; drop protocol=udp                                 | will have no further limit
                    allow; drop state=disabled                               | will have no limit
                    """)
    void forecastsAnEditOfTheRules(String ingress, String effect) {
        var plan = edit(ingress, "allow");
        assertThat(row(plan, "web")).startsWith(effect).endsWith("incoming connections on eth0");
        assertThat(plan.cautions()).hasSize(effect.startsWith("will have") ? 0 : 1);
    }

    @Test
    void anOutageIsCertainOnlyIfAllTrafficIsCut() {
        assertThat(Briefings.effects(edit("", ""), image()).getFirst())
                .matches("DOWN .*web (is|are) disrupted .*cut off from all traffic.*");
        var narrowed = edit("allow protocol=tcp destination_port=80-442", "allow");
        assertThat(Briefings.effects(narrowed, image()).getFirst())
                .startsWith("LESS_TRAFFIC Some connections of web may be blocked");
        var doubtful = edit("allow destination=198.51.100.7", "allow");
        assertThat(Briefings.effects(doubtful, image()).getFirst())
                .startsWith("DOWN web may be disrupted");
    }

    @Test
    void anEffectCountsOnlyTheRunningInstances() {
        assertThat(Briefings.effects(edit("", ""), image()).getFirst())
                .contains("web is disrupted", "1 instance will be cut off");
        assertThat(Briefings.effects(edit("", ""), image()))
                .anyMatch(line -> line.matches("NOTE blog.* is stopped, and will be affected.*"));
    }

    /// The forward leads to 10.99.0.2, and `db` is the only running instance on its bridge.
    @ParameterizedTest
    @CsvSource({"10.99.0.2, true", "10.99.0.3, false", "fd00::3, true", ", true"})
    void namesAPortUnlessItIsKnownToLeadNowhere(String addressOfDb, boolean named) {
        configure("br0", "security.acls", "a");
        var port = JsonFields.parse("protocol=tcp listen_port=80 target_address=10.99.0.2");
        var id = new ForwardKind.Id("default", "br0", "192.0.2.5", "m1");
        var forward = new NetworkItem(id, ForwardKind.Update.EMPTY.with(port), "", List.of());
        var addresses = addressOfDb == null ? Set.<String>of() : Set.of(addressOfDb);
        var bridge =
                new BridgeForwards.Bridge(
                        List.of(
                                new BridgeForwards.Forward(
                                        "m1", "192.0.2.5", "80/tcp", "10.99.0.2")),
                        Map.of(new InstanceKey("default", "db"), addresses),
                        false);
        var image =
                ResourceLists.add(image(), ForwardKind.INSTANCE, List.of(forward))
                        .withObservation(new BridgeForwards(Map.of("br0", bridge)));

        assertThat(Briefings.effects(edit("", ""), image))
                .filteredOn(line -> line.contains("192.0.2.5:80 may stop answering"))
                .hasSize(named ? 1 : 0);
    }

    @Test
    void namesTheInstancesOfAllProjectsThatShareTheAcl() {
        assertThat(cautions(edit("", "")))
                .contains("2 instances will be cut off from all traffic on eth0", "web", "blog")
                .doesNotContain("till");
    }

    @Test
    void saysWhenTheViewIsPartial() {
        scene.restricted();
        assertThat(cautions(edit("allow", "allow"))).contains("More instances may be affected");
    }

    @Test
    void followsAnOvnNetworkToTheBridgeThatIsItsUplink() {
        recorded.acls()
                .set(
                        1,
                        new NetworkAcl.Update("", rules("allow"), rules("allow"), Map.of())
                                .named(new NetworkAcl.Id("own", "a")));
        configure("ovn0", "network", "br0");
        assertThat(row(network("br0", Map.of("security.acls", "empty")), "till (own)"))
                .startsWith("will be cut off from all traffic");

        configure("br0", "security.acls", "a");
        assertThat(row(edit("allow", "allow source=10.106.189.0/24"), "till (own)"))
                .startsWith("will be cut off from all outgoing");
        assertThat(cautions(edit("allow", "allow source=192.0.2.11"))).doesNotContain("till");
    }

    @Test
    void warnsOfADenialThatOverridesTheExemptionOfDns() {
        recorded.acls()
                .set(
                        0,
                        new NetworkAcl.Update("", List.of(), rules("allow protocol=tcp"), Map.of())
                                .named(ACL));

        assertThat(cautions(edit("", "allow protocol=tcp; drop protocol=udp")))
                .contains("may lose some outgoing");
        assertThat(
                        edit("", "allow protocol=tcp; drop protocol=udp destination_port=123")
                                .cautions())
                .isEmpty();
    }

    @Test
    void namesTheListThatCouldNotBeRead() {
        var doubt =
                new Doubt.Unread(
                        new UnreadPart(UnreadPart.Part.NETWORKS, Trouble.refused(500, "locked")));
        var stale = new ResourceLists.Listed(recorded.acls(), Optional.of(doubt));
        var image =
                image().withObservation(new ResourceLists(Map.of(NetworkAclKind.INSTANCE, stale)));
        var request = new ResourceRequest.Edit(ACL, NetworkAcl.Update.EMPTY, "");

        assertThat(cautions(Planner.plan(request, PlanFacts.of(image, ""))))
                .contains("The network ACLs could not be read.");
    }

    private void configure(String network, String key, String value) {
        recorded.networks()
                .replaceAll(one ->
                        one.name().equals(network) ? changed(one, "/config", key, value) : one);
    }

    private PlannedChange edit(String ingress, String egress) {
        return plan(
                new ResourceRequest.Edit(
                        ACL,
                        new NetworkAcl.Update("", rules(ingress), rules(egress), Map.of()),
                        ""));
    }
}
