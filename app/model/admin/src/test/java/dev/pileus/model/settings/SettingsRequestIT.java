package dev.pileus.model.settings;

import static dev.pileus.model.change.LiveRequests.said;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.settings.RoleLimitForecast.Role;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class SettingsRequestIT {

    @Nested
    @RealIncus
    class OnIncus {
        @Test
        void changesKeys(IncusCluster cluster) throws Exception {
            check(cluster, true);
        }

        @Test
        void assignsTheForecastRoles(
                @OwnCluster({"m1", "m2", "m3", "m4", "m5"}) IncusCluster cluster) throws Exception {
            roles(cluster, 4);
        }
    }

    @Nested
    @RealIncus6
    class OnIncus6 {
        @Test
        void changesKeys(Incus6Cluster cluster) throws Exception {
            check(cluster, true);
        }
    }

    @Nested
    @RealLxd
    class OnLxd {
        @Test
        void changesKeys(LxdCluster cluster) throws Exception {
            check(cluster, cluster.hasExtension("metadata_configuration"));
        }
    }

    @Nested
    @RealPileus
    class OnPileus {
        @Test
        void changesKeys(PileusCluster cluster) throws Exception {
            check(cluster, true);
        }

        @Test
        void assignsTheForecastRoles(
                @OwnCluster({"m1", "m2", "m3", "m4", "m5"}) PileusCluster cluster)
                throws Exception {
            roles(cluster, 3);
        }
    }

    private static void check(RealCluster cluster, boolean modern) throws Exception {
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            var before = config(console, "m1");
            assertThat(console.image().capabilities().hasSetting(ServerKeys.HEALING_THRESHOLD))
                    .isEqualTo(modern);
            catalog(console, modern);
            refusals(console);
            assertThat(config(console, "m1")).as("after refusals").isEqualTo(before);
            changeAndUndo(console, modern);
            conflictAndCommands(cluster, console);
            assertThat(config(console, "m1")).isEqualTo(before);
        }
    }

    private static void catalog(LiveRequests console, boolean described) {
        var image = console.image();
        var catalog =
                SettingCatalog.of(
                        console.client.server().configKeys(image.server()), image.capabilities());

        assertThat(catalog.described()).isEqualTo(described);
        assertThat(catalog.keys())
                .containsKeys(
                        ServerKeys.MAX_VOTERS,
                        ServerKeys.TRUST_TOKEN_EXPIRY,
                        ServerKeys.JOIN_TOKEN_EXPIRY);
        assertThat(catalog.keys().values())
                .as("keys whose type forbids their default")
                .filteredOn(key -> key.defaultText().matches("[a-z0-9:.-]+"))
                .noneMatch(key ->
                        SettingValues.problem(key.name(), key.type(), key.defaultText())
                                .isPresent());
    }

    /// The server refuses what the console refuses, and no refusal costs it another key.
    private static void refusals(LiveRequests console) {
        Map.of(
                        ServerKeys.MAX_VOTERS, "4",
                        ServerKeys.MAX_STANDBY, "6",
                        ServerKeys.OFFLINE_THRESHOLD, "10",
                        ServerKeys.IMAGE_REPLICAS, "0",
                        ServerKeys.TRUST_TOKEN_EXPIRY, "3h")
                .forEach((key, value) -> {
                    assertThat(
                                    console.plan(SettingsRequest.of(console.image(), key, value))
                                            .obstacles())
                            .hasSize(1);
                    var config = new HashMap<>(config(console, ""));
                    config.put(key, value);
                    assertThatThrownBy(() -> console.client.server().patch("", config, ""))
                            .isInstanceOf(ClientException.class)
                            .hasMessageContaining(key);
                });
        var refused =
                console.attempt(
                        console.plan(
                                SettingsRequest.of(
                                        console.image(), "core.no_password", "hunter2")));
        assertThat(said(refused.remarks()))
                .containsIgnoringCase("unknown key")
                .doesNotContain("hunter2");
    }

    private static void changeAndUndo(LiveRequests console, boolean heals) {
        var image = console.image();

        var key = heals ? ServerKeys.HEALING_THRESHOLD : ServerKeys.CACHE_EXPIRY;
        var outcome =
                console.run(
                        new SettingsRequest(
                                List.of(
                                        change(image, ServerKeys.OFFLINE_THRESHOLD, "20"),
                                        change(image, key, "900"),
                                        change(image, ServerKeys.JOIN_TOKEN_EXPIRY, "1H 30S"),
                                        new SettingChange(
                                                "m2", "core.bgp_routerid", "", "10.0.0.2"))));

        assertThat(config(console, "m2"))
                .containsEntry(key, "900")
                .containsEntry("core.bgp_routerid", "10.0.0.2");
        assertThat(config(console, "m1")).doesNotContainKey("core.bgp_routerid");
        console.undo(outcome);
        assertThat(config(console, "m2"))
                .doesNotContainKeys(key, ServerKeys.JOIN_TOKEN_EXPIRY, "core.bgp_routerid")
                .containsEntry(ServerKeys.OFFLINE_THRESHOLD, "11")
                .containsKeys("core.https_address", "cluster.https_address");
    }

    private static void conflictAndCommands(RealCluster cluster, LiveRequests console) {
        var mine = console.plan(SettingsRequest.of(console.image(), "user.owner", "ann"));
        console.type(cluster, SettingsRequest.of(console.image(), "user.owner", "ben"));

        assertThat(said(console.attempt(mine).remarks())).contains("It is now ben");
        assertThat(config(console, "")).containsEntry("user.owner", "ben");
        console.type(
                cluster,
                new SettingsRequest(List.of(new SettingChange("", "user.owner", "ben", ""))));
    }

    /// @param votersOfFour how many of four members vote when five may
    private static void roles(RealCluster cluster, int votersOfFour) throws Exception {
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            limit(console, 5, 2, 5);
            var image = limit(console, 3, 1, 3);
            var spare =
                    image.members().stream()
                            .filter(one -> !one.member().isVoter() && !one.name().equals("m1"))
                            .findFirst()
                            .orElseThrow()
                            .name();
            cluster.killDaemon(spare);
            console.awaitImage(now -> now.member(spare).orElseThrow().isSilent());
            limit(console, 5, 1, votersOfFour);
        }
    }

    private static ClusterImage limit(
            LiveRequests console, int voters, int standbys, int expected) {
        var image =
                console.awaitImage(
                        now -> !RoleLimitForecast.of(now, voters, standbys).members().isEmpty());
        var forecast = RoleLimitForecast.of(image, voters, standbys);
        assertThat(forecast.afterwards()).isEqualTo(Quorum.counted(expected, expected));
        var changes =
                List.of(
                        change(image, ServerKeys.MAX_VOTERS, "" + voters),
                        change(image, ServerKeys.MAX_STANDBY, "" + standbys));
        console.run(Planner.plan(new SettingsRequest(changes), PlanFacts.of(image, "")));
        var leader = image.leader().orElseThrow().name();
        return console.awaitImage(now ->
                changes.stream().allMatch(change -> change.isMadeIn(now.server().config()))
                        && agrees(forecast, leader, now));
    }

    /// Leaves out a former leader, which may lose its vote after an election.
    private static boolean agrees(RoleLimitForecast forecast, String leader, ClusterImage now) {
        long standbys =
                now.members().stream()
                        .filter(one -> one.answers() && one.member().isStandby())
                        .count();
        return Quorum.of(now).equals(forecast.afterwards())
                && standbys == forecast.standbys()
                && forecast.members().stream()
                        .filter(RoleLimitForecast.MemberForecast::answers)
                        .allMatch(one -> {
                            var member = now.member(one.name()).orElseThrow().member();
                            return (one.name().equals(leader) && !member.isLeader())
                                    || one.possible().contains(Role.of(member));
                        });
    }

    private static SettingChange change(ClusterImage image, String key, String value) {
        return new SettingChange("", key, ServerKeys.valueIn(image, key), value);
    }

    private static Map<String, String> config(LiveRequests console, String member) {
        return console.client.server().get(member).value().config();
    }
}
