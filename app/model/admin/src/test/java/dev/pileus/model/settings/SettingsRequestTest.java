package dev.pileus.model.settings;

import static dev.pileus.model.change.PlanCase.ENGLISH;
import static dev.pileus.model.change.PlanCase.planning;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Remark;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsRequestTest {

    private final Scene scene =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                    .administered()
                    .extension("cluster_healing");

    @Test
    void showsValuesScopesAndCommands() {
        var request =
                new SettingsRequest(
                        List.of(
                                new SettingChange("m2", "core.dns_address", ":53", ""),
                                new SettingChange("", "cluster.max_standby", "", "2"),
                                new SettingChange("", "cluster.join_token_expiry", "", "1d 2H")));

        planning(request, scene.image())
                .remote("east")
                .steps(
                        "cluster.join_token_expiry | 3H (default) → 1d 2H | cluster-wide",
                        "core.dns_address | :53 → not set | m2")
                .commands(
                        "incus config set east: 'cluster.join_token_expiry=1d 2H'",
                        "incus config unset east: core.dns_address --target m2")
                .result("Changed core.dns_address, cluster.join_token_expiry.")
                .check();
    }

    @ParameterizedTest
    @CsvSource({
        "'', cluster.max_voters, 4, odd number",
        "'', cluster.max_voters, 99999999999, odd number",
        "'', cluster.max_standby, 6, from 0 to 5",
        "'', cluster.offline_threshold, 10, at least 11",
        "'', cluster.images_minimal_replica, 0, -1 for all",
        "'', core.remote_token_expiry, 3h, such as 30M",
        "'', core.remote_token_expiry, 1H 2H, such as 30M",
        "'', 'user.a b', x, no spaces",
        "'', instances.placement.scriptlet, x, does not have",
        "'', core.dns_address, :53, Name the member",
        "m1, cluster.max_voters, 5, Name no member",
        "m1, core.https_address, 10.0.0.1:99999, an address",
        "m2, cluster.https_address, 10.0.0.1:8443, repair",
        "m3, core.dns_address, :53, m3 does not answer",
        "m9, core.dns_address, :53, not a member",
    })
    void refuses(String member, String key, String value, String reason) {
        scene.status("Offline", "m3");

        assertThat(said(plan(member, key, value).obstacles())).contains(reason);
    }

    @Test
    void refusesAChangedValueARestrictedClientAndALostQuorum() {
        scene.config("user.owner", "ben");
        assertThat(said(plan("", "user.owner", "ann").obstacles())).contains("It is now ben");
        scene.status("Offline", "m2", "m3");
        assertThat(said(plan("", "user.other", "x").obstacles())).contains("no quorum");
        var restricted = Scene.of(Software.INCUS_NEWEST, "m1").restricted().image();
        var request = SettingsRequest.of(restricted, "user.other", "x");
        assertThat(said(Planner.plan(request, PlanFacts.of(restricted, "")).obstacles()))
                .contains("restricted");
    }

    @ParameterizedTest
    @CsvSource({
        "m2, core.https_address, This can cut the console and all other clients off.",
        "'', authorization.scriptlet, This will change who may do what.",
        "'', oidc.issuer, This will change who can log in.",
        "'', openfga.api.url, This will change who may do what.",
        "'', acme.domain, The server may replace its certificate."
    })
    void asksBeforeALockOut(String member, String key, String caution) {
        var plan = plan(member, key, "host");

        assertThat(plan.cautions())
                .map(one -> ENGLISH.text(one.headline()))
                .containsExactly(caution);
        assertThat(plan.acknowledgement().map(ENGLISH::text))
                .contains("I can reach a member through its unix socket if this locks me out.");
        PlanCase.assertTranslated(plan);
    }

    @ParameterizedTest
    @CsvSource({
        "core.trust_password, hunter2",
        "openfga.api.token, hunter2",
        "network.ovn.client_key, hunter2",
        "logging.a.target.password, hunter2",
        "acme.provider.environment, KEY=hunter2",
        "core.proxy_https, http://ann:hunter2@proxy:3128"
    })
    void printsNoSecret(String key, String value) {
        var request = SettingsRequest.of(scene.image(), key, value);
        var plan = Planner.plan(request, PlanFacts.of(scene.image(), ""));

        assertThat(request.changes()).anyMatch(SettingChange::isSecret);
        assertThat(request + " " + plan + plan.sheet(ENGLISH))
                .doesNotContain("hunter2")
                .contains(key + "=-");
    }

    @Test
    void namesTheRisksOfHealing() {
        assertThat(said(plan("", "cluster.healing_threshold", "5").cautions()))
                .contains("can move no instance", "over 20 seconds", "begins after 20 seconds");
        scene.pool("remote", "ceph").status("Offline", "m3");
        assertThat(said(plan("", "cluster.healing_threshold", "900").cautions()))
                .contains("within a minute for m3", "does not fence")
                .doesNotContain("reboot");
    }

    @Test
    void saysThatOurEngineFences() {
        var ours =
                Scene.of(Software.PILEUS, "m1")
                        .extension("cluster_healing")
                        .pool("remote", "ceph")
                        .image();
        var request = SettingsRequest.of(ours, "cluster.healing_threshold", "900");

        assertThat(said(Planner.plan(request, PlanFacts.of(ours, "")).cautions()))
                .contains("first revokes")
                .doesNotContain("twice");
    }

    @Test
    void saysWhatRebalancingMoves() {
        var ours = Scene.of(Software.PILEUS, "m1").extension("cluster_rebalance").image();
        var request = SettingsRequest.of(ours, "cluster.rebalance.interval", "15");

        assertThat(said(Planner.plan(request, PlanFacts.of(ours, "")).cautions()))
                .contains("restarts the container");
        assertThat(said(plan("", "cluster.rebalance.interval", "15").cautions()))
                .contains("only virtual machines");
    }

    private PlannedChange plan(String member, String key, String value) {
        return Planner.plan(
                new SettingsRequest(List.of(new SettingChange(member, key, "", value))),
                PlanFacts.of(scene.image(), ""));
    }

    private static String said(List<Remark> remarks) {
        return remarks.stream().map(one -> ENGLISH.text(one.sentences())).toList().toString();
    }
}
