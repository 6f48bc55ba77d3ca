package dev.pileus.model.networks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Profile;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.networks.acl.AclTarget;
import dev.pileus.model.resources.edits.ConfigChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Plans that attach an ACL to a network or a NIC, or detach it.
class AclAttachmentTest extends AclFixture {
    @Test
    void namesTheAclsThatAnEditAttachesAndDetaches() {
        var plan = (StepPlan) network("ovn0", Map.of("security.acls", "empty"));

        assertThat(PlanCase.ENGLISH.text(plan.subtitle()))
                .startsWith(
                        "This attaches the network ACL empty. This detaches the network ACL a.");
    }

    @Test
    void doesNotTrustAnAclThatItHasNotRead() {
        assertThat(row(network("ovn0", Map.of("security.acls", "a,hidden")), "web"))
                .startsWith("may be cut off from all traffic");
    }

    @Test
    void mergesTheAclsOfNetworkAndNicOnlyOnOvn() {
        assertThat(
                        instance(
                                        "web",
                                        Map.of(
                                                "type",
                                                "nic",
                                                "network",
                                                "ovn0",
                                                "name",
                                                "eth0",
                                                "security.acls",
                                                "empty"))
                                .cautions())
                .isEmpty();
        assertThat(row(instance("db", CLOSED_NIC), "db"))
                .contains("will be cut off from all traffic on eth0")
                .doesNotContain("except");
        assertThat(row(network("br0", Map.of("security.acls", "empty")), "db"))
                .endsWith("all traffic on eth0, except within the bridge");
    }

    @Test
    void followsANicThroughItsProfile() {
        var plan =
                plan(
                        new ConfigChange.OfProfile(
                                new Entity.Profile("default", "lan"),
                                new ProfileUpdate("", Map.of(), Map.of("eth0", CLOSED_NIC)),
                                ""));
        assertThat(cautions(plan))
                .isEqualTo("1 instance will be cut off from all traffic on eth0. cache");
    }

    @Test
    void noticesAnAclThatComesWithAnotherProfile() {
        recorded.profiles()
                .add(
                        new Profile(
                                "closed",
                                "",
                                Map.of(),
                                Map.of("eth0", CLOSED_NIC),
                                List.of(),
                                "default"));
        var update =
                new InstanceUpdate(
                        "x86_64",
                        Map.of(),
                        Map.of(),
                        false,
                        List.of("default", "lan", "closed"),
                        false,
                        "",
                        "");
        assertThat(
                        cautions(
                                plan(
                                        new ConfigChange.OfInstance(
                                                new Entity.Instance("default", "cache"),
                                                update,
                                                ""))))
                .contains("will be cut off");
    }

    @Test
    void leavesOtherEditsOfAnInstanceWithoutAPlan() {
        assertThat(
                        instance(
                                        "db",
                                        Map.of(
                                                "type",
                                                "nic",
                                                "network",
                                                "br0",
                                                "name",
                                                "eth0",
                                                "limits.max",
                                                "1Mbit"))
                                .isNoticed())
                .isFalse();
    }

    @Test
    void countsTheSubnetsThatAreRoutedToANic() {
        add("routed", "allow; drop destination=203.0.113.0/24");
        var nic = new HashMap<>(Map.of("type", "nic", "network", "br0", "security.acls", "routed"));
        assertThat(cautions(instance("db", nic))).doesNotContain("incoming");
        nic.put("ipv4.routes", "203.0.113.0/28");
        assertThat(cautions(instance("db", nic))).contains("incoming");
    }

    @Test
    void followsTheDefaultActions() {
        var keys =
                new HashMap<>(
                        Map.of(
                                "security.acls",
                                "empty",
                                "security.acls.default.ingress.action",
                                "allow"));
        assertThat(cautions(network("ovn0", keys)))
                .contains("may be cut off from all incoming", "will be cut off from all outgoing");
        assertThat(cautions(network("br0", keys)))
                .contains("all outgoing")
                .doesNotContain("incoming");
        keys.put("security.acls.default.egress.action", "allow");
        assertThat(network("ovn0", keys).cautions()).isEmpty();
    }

    @Test
    void warnsOfADetachmentOnlyIfItClosesSomething() {
        assertThat(network("ovn0", Map.of("security.acls", "")).cautions()).isEmpty();
        add("db", "allow source=a");
        assertThat(cautions(network("ovn0", Map.of("security.acls", ""))))
                .contains("will no longer match the rules that name a");
        assertThat(Briefings.effects(network("ovn0", Map.of("security.acls", "")), image()))
                .anyMatch(line -> line.startsWith("DOWN web may be disrupted"));
    }

    @Test
    void warnsOfADetachmentThatLeavesConnectionsToThePeersDefaultAction() {
        recorded.instances()
                .replaceAll(one ->
                        one.name().equals("blog")
                                ? changed(one, "/devices/eth0", "security.acls", "empty")
                                : one);

        assertThat(row(network("ovn0", Map.of("security.acls", "")), "web"))
                .isEqualTo("may lose some traffic on eth0");
    }

    @Test
    void offersOnlyTargetsThatCanTakeTheAcl() {
        assertThat(AclTarget.attached(ACL, image())).map(AclTarget::title).containsExactly("ovn0");
        assertThat(AclTarget.free(ACL, image()))
                .map(AclTarget::title)
                .containsExactly("br0", "shared/blog · eth0", "web · eth0");
        scene.extension("network_bridge_acl_devices");
        assertThat(AclTarget.free(ACL, image()))
                .map(AclTarget::title)
                .contains("lan · eth0", "cache · eth0");
    }

    private PlannedChange instance(String name, Map<String, String> nic) {
        var present = image().instance(new InstanceKey("default", name)).orElseThrow();
        return plan(
                new ConfigChange.OfInstance(
                        new Entity.Instance("default", name),
                        present.writable().withDevices(Map.of("eth0", nic)),
                        ""));
    }
}
