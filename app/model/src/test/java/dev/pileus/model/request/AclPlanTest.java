package dev.pileus.model.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.Project;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.internal.briefing.Briefings;
import dev.pileus.model.internal.edits.ResourceRequest;
import dev.pileus.model.internal.network.ForwardKind;
import dev.pileus.model.internal.network.JsonFields;
import dev.pileus.model.internal.network.NetworkItem;
import dev.pileus.model.internal.network.acl.AclRule;
import dev.pileus.model.internal.network.acl.AclTarget;
import dev.pileus.model.internal.network.acl.NetworkAcl;
import dev.pileus.model.internal.network.acl.NetworkAclKind;
import dev.pileus.model.internal.planning.PlanFacts;
import dev.pileus.model.internal.planning.PlanRequest;
import dev.pileus.model.internal.planning.Planner;
import dev.pileus.model.internal.resource.ResourceLists;
import dev.pileus.model.internal.state.Observations;
import dev.pileus.model.internal.ties.BridgeForwards;
import dev.pileus.model.internal.wiring.Requests;
import dev.pileus.model.plan.Doubt;
import dev.pileus.model.plan.Scene;
import dev.pileus.model.store.ClusterDefinitions;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.UnreadPart;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/// Plans on lists recorded from Incus 7. The projects `default` and `own` each have a network
/// `ovn0` with an ACL `a`; `shared` has no networks of its own. `db` and `cache` are on a bridge,
/// the latter through the profile `lan`.
class AclPlanTest {
    private static final NetworkAcl.Id ACL = new NetworkAcl.Id("default", "a");
    private static final Map<String, String> CLOSED_NIC =
            Map.of("type", "nic", "network", "br0", "security.acls", "empty");

    private final Recorded recorded =
            Json.mapper()
                    .readValue(getClass().getResourceAsStream("/acl/incus7.json"), Recorded.class);
    private final Scene scene = SampleImages.incus().extension("network_acl", "network_bridge_acl");

    record Recorded(
            List<NetworkAcl> acls,
            List<Network> networks,
            List<Instance> instances,
            List<Profile> profiles,
            List<Project> projects) {
        ClusterImage image(Scene scene) {
            var base = scene.image();
            var definitions =
                    new ClusterDefinitions(
                            List.of(), networks, List.of(), Map.of(), profiles, projects);
            var image =
                    new ClusterImage(
                            base.takenAt(),
                            base.link(),
                            base.server(),
                            base.cluster(),
                            base.members(),
                            List.of(),
                            instances,
                            List.of(),
                            List.of(),
                            List.of(),
                            base.unread(),
                            definitions);
            return ResourceLists.add(image, NetworkAclKind.INSTANCE, acls);
        }
    }

    @BeforeEach
    void addAnEmptyAcl() {
        add("empty", "");
    }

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

    @Test
    void namesTheAclsThatAnEditAttachesAndDetaches() {
        var plan = (StepPlan) network("ovn0", Map.of("security.acls", "empty"));

        assertThat(PlanCase.ENGLISH.text(plan.subtitle()))
                .startsWith(
                        "This attaches the network ACL empty. This detaches the network ACL a.");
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
                Observations.add(
                        ResourceLists.add(image(), ForwardKind.INSTANCE, List.of(forward)),
                        new BridgeForwards(Map.of("br0", bridge)));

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
                        Requests.of(
                                new ConfigChange.OfProfile(
                                        new Entity.Profile("default", "lan"),
                                        new ProfileUpdate("", Map.of(), Map.of("eth0", CLOSED_NIC)),
                                        "")));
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
                                        Requests.of(
                                                new ConfigChange.OfInstance(
                                                        new Entity.Instance("default", "cache"),
                                                        update,
                                                        "")))))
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
    void namesTheListThatCouldNotBeRead() {
        var doubt = new Doubt.Unread(new UnreadPart(UnreadPart.Part.NETWORKS, "locked"));
        var stale = new ResourceLists.Listed(recorded.acls(), Optional.of(doubt));
        var image =
                Observations.add(
                        image(), new ResourceLists(Map.of(NetworkAclKind.INSTANCE, stale)));
        var request = new ResourceRequest.Edit(ACL, NetworkAcl.Update.EMPTY, "");

        assertThat(cautions(Planner.plan(request, PlanFacts.of(image, ""))))
                .contains("The network ACLs could not be read.");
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

    private void configure(String network, String key, String value) {
        recorded.networks()
                .replaceAll(one ->
                        one.name().equals(network) ? changed(one, "/config", key, value) : one);
    }

    private static <T> T changed(T resource, String pointer, String key, String value) {
        ObjectNode tree = Json.mapper().valueToTree(resource);
        tree.withObject(pointer).put(key, value);
        return Json.mapper().convertValue(tree, Json.mapper().constructType(resource.getClass()));
    }

    private void add(String name, String ingress) {
        recorded.acls()
                .add(
                        new NetworkAcl(
                                name,
                                "default",
                                "",
                                rules(ingress),
                                List.of(),
                                Map.of(),
                                List.of()));
    }

    private static List<AclRule> rules(String lines) {
        return Stream.of(lines.split("; "))
                .filter(line -> !line.isEmpty())
                .map(line -> AclRule.parse("action=" + line))
                .toList();
    }

    private PlannedChange edit(String ingress, String egress) {
        return plan(
                new ResourceRequest.Edit(
                        ACL,
                        new NetworkAcl.Update("", rules(ingress), rules(egress), Map.of()),
                        ""));
    }

    private PlannedChange network(String name, Map<String, String> keys) {
        var config =
                new HashMap<>(
                        image().definitions().network("default", name).orElseThrow().config());
        config.putAll(keys);
        return plan(
                Requests.of(
                        new ConfigChange.OfNetwork(
                                new Entity.Network("default", name),
                                new ConfigUpdate("", config),
                                "")));
    }

    private PlannedChange instance(String name, Map<String, String> nic) {
        var present = image().instance(new InstanceKey("default", name)).orElseThrow();
        return plan(
                Requests.of(
                        new ConfigChange.OfInstance(
                                new Entity.Instance("default", name),
                                present.writable().withDevices(Map.of("eth0", nic)),
                                "")));
    }

    private PlannedChange plan(PlanRequest request) {
        return Planner.plan(request, PlanFacts.of(image(), ""));
    }

    private ClusterImage image() {
        return recorded.image(scene);
    }

    private static String row(PlannedChange plan, String instance) {
        return plan.sheet(PlanCase.ENGLISH).rows().stream()
                .filter(row -> row.subject().equals(instance))
                .findFirst()
                .orElseThrow()
                .action();
    }

    private static String cautions(PlannedChange plan) {
        return LiveRequests.said(plan.cautions());
    }
}
