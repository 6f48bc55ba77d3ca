package dev.pileus.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.IdentityView.Extent;
import dev.pileus.model.cluster.live.ApiObservers;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.cluster.state.MeasuredUsage;
import dev.pileus.model.cluster.state.PlacementGroups;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.testkit.Slow;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The answers follow the types in LXD's `shared/api`, since LXD 5.21 and 6 are not among the
/// peers.
@Slow
class LxdObservationsTest {
    private static final String CURRENT = "/1.0/auth/identities/current";
    private final LxdStandIn lxd;

    LxdObservationsTest() throws Exception {
        lxd = new LxdStandIn(LxdStandIn.Release.LXD_6_9);
        lxd.answer(
                "/1.0",
                Map.of(
                        "api_version",
                        "1.0",
                        "auth",
                        "trusted",
                        "auth_user_method",
                        "tls",
                        "api_extensions",
                        List.of("access_management", "instance_placement_groups"),
                        "config",
                        Map.of("core.https_address", ":8443")));
        lxd.answer("/1.0/cluster/members", List.of());
        lxd.answer("/1.0/cluster", Map.of());
    }

    @AfterEach
    void close() {
        lxd.close();
    }

    @ParameterizedTest
    @CsvSource({
        "server, admin, EVERYTHING",
        "server, viewer, EVERYTHING",
        "server, can_view_projects, PARTIAL",
        "project, operator, PARTIAL",
        "project, viewer, PARTIAL"
    })
    void visibleSettingsDoNotProveACompleteView(String type, String entitlement, Extent extent)
            throws InterruptedException {
        lxd.answer(
                CURRENT,
                Map.of(
                        "fine_grained",
                        true,
                        "effective_permissions",
                        List.of(
                                Map.of("entity_type", "server", "entitlement", "can_edit"),
                                Map.of("entity_type", type, "entitlement", entitlement))));

        var image = read();

        assertThat(IdentityView.of(image)).isEqualTo(extent);
        assertThat(Doubt.aboutInstances(image, List.of()).contains(new Doubt.Restricted()))
                .isEqualTo(extent == Extent.PARTIAL);
    }

    @Test
    void anUnrestrictedCertificateNeedsNoPermissions() throws InterruptedException {
        lxd.answer(CURRENT, Map.of("fine_grained", false, "effective_permissions", List.of()));

        assertThat(Doubt.aboutInstances(read(), List.of())).isEmpty();
    }

    @Test
    void unreadPermissionsLeaveADoubt() throws InterruptedException {
        lxd.fail(CURRENT, 500, "database is locked");

        assertThat(Doubt.aboutInstances(read(), List.of())).isNotEmpty();
    }

    @Test
    void readsTheRulesOfPlacementGroupsThatItUnderstands() throws InterruptedException {
        lxd.answer(
                "/1.0/instances",
                List.of(
                        Map.of(
                                "name",
                                "a",
                                "project",
                                "blue",
                                "expanded_config",
                                Map.of(PlacementGroups.KEY, "g"))));
        lxd.answer(
                "/1.0/placement-groups",
                List.of(
                        Map.of(
                                "name",
                                "g",
                                "config",
                                Map.of("policy", "spread", "rigor", "strict")),
                        Map.of(
                                "name",
                                "newer",
                                "config",
                                Map.of("policy", "other", "rigor", "strict"))));

        assertThat(read().observations().get(PlacementGroups.class).map(PlacementGroups::rules))
                .contains(
                        Map.of(
                                new PlacementGroups.Name("blue", "g"),
                                new PlacementGroups.Rule(true, true)));
    }

    @Test
    void limitsTheRequestsWhenManyMembersWarnOfManyNetworks() throws InterruptedException {
        var names = IntStream.range(0, 20).mapToObj(i -> "n" + i).toList();
        var scene = Scene.of(Software.LXD_6_9, names.toArray(String[]::new));
        names.forEach(
                name -> scene.network(name, "bridge").warning(name, Availability.NETWORK_WARNING));
        names.forEach(name -> lxd.answer("/1.0/networks/" + name, Map.of("status", "Unavailable")));
        var states = new Availability.Lookup(observe(scene.image(), Instant.EPOCH));
        assertThat(names.stream().mapToLong(name -> lxd.requestsTo("/1.0/networks/" + name)).sum())
                .isEqualTo(120);
        assertThat(states.ofNetwork("n0", "default", "n0"))
                .isEqualTo(Availability.State.UNAVAILABLE);
        assertThat(states.ofNetwork("n19", "default", "n0")).isEqualTo(Availability.State.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"3, 3", "120, 120", "121, 0"})
    void asksForABridgeWhereRunningInstancesUseItUnlessTheyAreTooMany(int busy, int requests)
            throws InterruptedException {
        var names = IntStream.rangeClosed(0, busy).mapToObj(i -> "m" + i).toArray(String[]::new);
        var scene = Scene.of(Software.LXD_6_9, names).network("lan", "bridge");
        scene.add(Guest.stopped("idle").on("m0").device("eth0", "type=nic", "network=lan"));
        for (var i = 1; i <= busy; i++) {
            scene.add(Guest.running("a" + i).on("m" + i).device("eth0", "type=nic", "network=lan"));
            scene.add(Guest.running("b" + i).on("m" + i).device("eth0", "type=nic", "parent=lan"));
        }
        lxd.answer("/1.0/networks/lan/state", Map.of("state", "up"));

        observe(scene.image(), Instant.EPOCH);

        assertThat(lxd.requestsTo("/1.0/networks/lan/state")).isEqualTo(requests);
    }

    @Test
    void namesTheUnavailableNetworkOfAStandaloneServer() throws InterruptedException {
        var scene =
                Scene.of(Software.LXD_6_9)
                        .standalone()
                        .network("lan", "bridge")
                        .network("wan", "bridge")
                        .warning("none", Availability.NETWORK_WARNING);
        lxd.answer("/1.0/networks/lan", Map.of("status", "Unavailable"));
        lxd.answer("/1.0/networks/wan", Map.of("status", "Created"));

        var image = observe(scene.image(), Instant.EPOCH);

        assertThat(Availability.causes(image, image.warnings().getFirst()))
                .map(Availability.Item::name)
                .containsExactly("lan");
    }

    @Test
    void readsPlacementGroupsAgainOnlyIfOneIsNewOrTheyAreOld() throws InterruptedException {
        var path = "/1.0/placement-groups";
        lxd.answer(path, List.of());
        var scene =
                Scene.of(Software.LXD_6_9, "m1")
                        .add(Guest.running("a").with(PlacementGroups.KEY, "g"));
        var image = observe(observe(scene.image(), Instant.EPOCH), Instant.ofEpochSecond(5));
        assertThat(lxd.requestsTo(path)).isEqualTo(1);
        observe(image, Instant.ofEpochSecond(20));
        assertThat(lxd.requestsTo(path)).isEqualTo(2);
        scene.add(Guest.running("b").with(PlacementGroups.KEY, "h"));
        observe(image.withInstances(scene.image().instances()), Instant.ofEpochSecond(6));
        assertThat(lxd.requestsTo(path)).isEqualTo(3);
    }

    @Test
    void measuresAnInstanceOnlyWhereRoomIsShortAndOnceAMinute() throws InterruptedException {
        var now = Instant.parse("2026-11-20T12:00:00Z");
        var path = "/1.0/instances/db/state";
        lxd.answer(
                path,
                Map.of("memory", Map.of("usage", 7), "disk", Map.of("root", Map.of("usage", 9))));
        var scene =
                Scene.of(Software.LXD_6_9, "m1", "m2")
                        .add(Guest.running("db").device("root", "type=disk", "path=/"))
                        .uses("m1", 60, 0);

        observe(scene.uses("m2", 60, 0).image(), now);
        assertThat(lxd.requestsTo(path)).isZero();

        var image = observe(observe(scene.uses("m2", 100, 0).image(), now), now);
        assertThat(lxd.requestsTo(path)).isOne();
        assertThat(MeasuredUsage.of(image, image.instances().getFirst()))
                .isEqualTo(new MeasuredUsage.Sample(now, 7, 9));
    }

    private ClusterImage observe(ClusterImage image, Instant now) throws InterruptedException {
        var observed = image;
        try (var client = lxd.client()) {
            for (var observer : ApiObservers.ALL) {
                observed =
                        observed.withObservation(
                                observer.observe(client, observed, InstantSource.fixed(now)));
            }
        }
        return observed;
    }

    private ClusterImage read() throws InterruptedException {
        try (var client = lxd.client()) {
            return FreshImage.read(
                    client,
                    Set.of(UnreadPart.Part.INSTANCES),
                    Duration.ofSeconds(15),
                    InstantSource.system());
        }
    }
}
