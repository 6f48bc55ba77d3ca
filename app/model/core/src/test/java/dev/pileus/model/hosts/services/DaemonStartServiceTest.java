package dev.pileus.model.hosts.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.MemberConfigs;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.hosts.services.ServiceAnswer.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DaemonStartServiceTest {
    private static Scene scene(Software software) {
        return Scene.of(software, "m1", "m2", "m3")
                .bridge(
                        "br0",
                        Map.of("ipv4.address", "10.77.0.1/24", "ipv6.address", "fd42::1/64"));
    }

    private static ClusterImage with(Scene scene, Map<String, String> settings) {
        var all = new HashMap<>(settings);
        all.putIfAbsent("cluster.https_address", "192.0.2.2:8443");
        return scene.image().withObservation(new MemberConfigs(Map.of("m2", all)));
    }

    private static Optional<State> state(ClusterImage image) {
        return HostServices.DAEMON_START.without(image, List.of("m2")).map(ServiceAnswer::state);
    }

    @ParameterizedTest
    @CsvSource({
        "INCUS_NEWEST, core.metrics_address, 10.77.0.1:8444, NO",
        "INCUS_6_0_4, core.metrics_address, 10.77.0.1, NO",
        "INCUS_NEWEST, core.storage_buckets_address, [fd42:0::1]:9000, NO",
        "INCUS_NEWEST, core.metrics_address, fd42::1, NO",
        "INCUS_NEWEST, core.metrics_address, 10.77.0.10:8444, UNKNOWN",
        "INCUS_NEWEST, core.metrics_address, 110.77.0.1:8444,",
        "INCUS_NEWEST, core.metrics_address, :8444,",
        "INCUS_NEWEST, core.https_address, 10.77.0.1:8443, INTERRUPTS",
        "INCUS_NEWEST, core.dns_address, 10.77.0.1:53, YES",
        "INCUS_NEWEST, network.ovs.connection, tcp:10.77.0.9:6640, YES",
        "INCUS_NEWEST, core.bgp_address, 10.77.0.1:179,",
        "INCUS_NEWEST, core.bgp_routerid, 10.77.0.1,",
        "LXD_6_9, core.metrics_address, 10.77.0.1:8444,",
        "LXD_6_9, core.debug_address, 10.77.0.1:8445, NO",
        "PILEUS, core.debug_address, 10.77.0.1:8445,"
    })
    void judgesAnAddressByItsKeyAndTheServer(
            Software software, String key, String value, @Nullable State expected) {
        assertThat(state(with(scene(software), Map.of(key, value))))
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void bgpListensOnlyWithANumberAndARouterId() {
        var settings =
                Map.of("core.bgp_address", "10.77.0.1:179", "core.bgp_routerid", "192.0.2.2");
        var scene = scene(Software.INCUS_NEWEST);
        assertThat(state(with(scene, settings))).isEmpty();
        assertThat(state(with(scene.config("core.bgp_asn", "65000"), settings))).contains(State.NO);
    }

    @Test
    void theDaemonNeedsThePoolOfItsOwnVolume() {
        var scene =
                scene(Software.INCUS_NEWEST)
                        .pool("local", "dir")
                        .pool("nas", "truenas", Map.of("truenas.host", "10.77.0.20"));
        var local = with(scene, Map.of("storage.images_volume", "local/images"));
        var item = new Availability.Item("m2", Availability.Kind.POOL, "", "local");

        assertThat(state(local)).isEmpty();
        assertThat(
                        state(
                                local.withObservation(
                                        new Availability(
                                                Map.of(item, Availability.State.UNAVAILABLE)))))
                .contains(State.NO);
        assertThat(state(with(scene, Map.of("storage.backups_volume", "nas/b"))))
                .contains(State.NO);
    }

    @Test
    void theVerdictIsUnknownWhileSettingsThatMayMatterAreUnread() {
        var scene = scene(Software.INCUS_NEWEST);
        assertThat(MemberVerdict.of(scene.image(), "m2").answer()).isEqualTo(Answer.UNKNOWN);
        assertThat(MemberVerdict.of(with(scene, Map.of()), "m2").answer()).isEqualTo(Answer.NOW);
        assertThat(state(scene(Software.PILEUS).image())).isEmpty();
    }

    @Test
    void anObstacleDecidesTheVerdictButNotAnOutage() {
        var image =
                with(
                        scene(Software.INCUS_NEWEST).status("Evacuated", "m2"),
                        Map.of("core.metrics_address", "10.77.0.1:8444"));
        assertThat(MemberVerdict.of(image, "m2").answer()).isEqualTo(Answer.NO);
        assertThat(HostServices.objections(image, List.of("m2"))).isEmpty();
    }

    @Test
    void theConsoleMustNotBeConnectedThroughABridgeOfTheMember() {
        var scene = scene(Software.INCUS_NEWEST).connectedAt("m1", "https://10.77.0.1:8443");
        var image =
                scene.image()
                        .withObservation(
                                new MemberConfigs(
                                        Map.of(
                                                "m1",
                                                Map.of(
                                                        "cluster.https_address",
                                                        "192.0.2.1:8443"))));
        assertThat(
                        HostServices.DAEMON_START
                                .without(image, List.of("m1"))
                                .map(ServiceAnswer::state))
                .contains(State.INTERRUPTS);
        assertThat(state(with(scene, Map.of()))).isEmpty();
    }
}
