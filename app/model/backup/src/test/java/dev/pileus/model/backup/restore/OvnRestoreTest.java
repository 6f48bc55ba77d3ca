package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.model.backup.store.BackupDefinitions.PerMember;
import dev.pileus.model.backup.store.BackupDefinitions.Resource;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OvnRestoreTest {
    private static final String V4 = "volatile.network.ipv4.address";
    private static final String V6 = "volatile.network.ipv6.address";
    private static final Network UPLINK =
            network(
                    "up",
                    "physical",
                    Map.of(
                            "ipv4.gateway", "192.0.2.1/24",
                            "ipv4.ovn.ranges", "192.0.2.10-192.0.2.20, 192.0.2.200-192.0.2.210",
                            "ipv6.gateway", "2001:db8::1/64"));

    private final Scene scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2");
    private final StepFixture fixture = new StepFixture();

    @ParameterizedTest
    @CsvSource({
        V4 + ",192.0.2.10,true",
        V4 + ",192.0.2.210,true",
        V4 + ",192.0.2.11,false",
        V4 + ",192.0.2.21,false",
        V4 + ",198.51.100.10,false",
        V6 + ",2001:db8::7,true",
        V6 + ",2001:db8::1,false",
        V6 + ",2001:db9::7,false"
    })
    void keepsAnAddressThatFitsAndIsUnused(String key, String address, boolean kept) {
        var others = List.of(UPLINK, ovn("other", V4, "192.0.2.11"));

        assertThat(UplinkAddresses.of(ovn("net", key, address), "up", others))
                .isEqualTo(
                        kept
                                ? new UplinkAddresses(Map.of(key, address), List.of())
                                : new UplinkAddresses(Map.of(), List.of(address)));
    }

    @Test
    void createsANetworkThatGetsANewAddressAfterThoseThatKeepTheirs() {
        for (var one : List.of(ovn("a", V4, "192.0.2.99"), ovn("b", V4, "192.0.2.10"), UPLINK)) {
            fixture.backup.networks.add(new PerMember<>(one, Map.of()));
        }
        var image = scene.image();

        new InfrastructureSteps(
                        fixture.target(image),
                        ConfigRewrite.NONE,
                        Map.of(),
                        new StockCommands(image.server().product(), ""),
                        fixture.draft)
                .networks(fixture.scope(), ClusterDefinitions.NONE);

        var plan = fixture.plan();
        assertThat(plan.steps())
                .map(step -> ((DefinitionTask.CreateOnMembers) step.task()).plan().wanted())
                .map(wanted -> wanted.name() + " " + wanted.config().getOrDefault(V4, "-"))
                .containsExactly("up -", "b 192.0.2.10", "a -");
        assertThat(StepFixture.remarks(plan))
                .contains("The network a will get another address", "192.0.2.99")
                .doesNotContain("network b");
    }

    @Test
    void createsIntegrationsBeforePeersAndPoolsBetweenInstancesAndTheirLoadBalancers() {
        scene.extension("network_load_balancer_pool");

        assertThat(planResources().steps())
                .extracting(Step::subject)
                .containsExactly("far", "192.0.2.7", "peer", "web", "http", "192.0.2.8");
    }

    @Test
    void leavesOutPoolsAndTheirLoadBalancersWhereTheTargetHasNone() {
        assertThat(planResources().omitted())
                .extracting(BackupRestorePlan.Omitted::subject)
                .containsExactly("http", "192.0.2.8");
    }

    private BackupRestorePlan planResources() {
        fixture.draft.add(RestoreDraft.Phase.INSTANCES, "web", "restore.step.instance", _ -> {});
        var pooled = List.of(Map.of("target_pool", "http"));
        new ResourceSteps(fixture.target(scene.image()), RestoreMapping.NONE, fixture.draft)
                .add(
                        List.of(
                                below("load-balancer-pools", Map.of("name", "http")),
                                below("load-balancers", Map.of("listen_address", "192.0.2.7")),
                                below(
                                        "load-balancers",
                                        Map.of("listen_address", "192.0.2.8", "ports", pooled)),
                                below("peers", Map.of("name", "peer", "target_integration", "far")),
                                new Resource(
                                        List.of("network-integrations"),
                                        "",
                                        Json.mapper().valueToTree(Map.of("name", "far")))));
        return fixture.plan();
    }

    private static Resource below(String collection, Map<String, Object> entry) {
        return new Resource(
                List.of("networks", "net", collection),
                "default",
                Json.mapper().valueToTree(entry));
    }

    private static Network ovn(String name, String key, String address) {
        return network(name, "ovn", Map.of("network", "up", key, address));
    }

    private static Network network(String name, String type, Map<String, String> config) {
        return new Network(
                config, "", name, type, List.of(), true, "Created", List.of(), "default");
    }
}
