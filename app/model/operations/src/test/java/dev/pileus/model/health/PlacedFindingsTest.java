package dev.pileus.model.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.stops.UnaskedStops;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.health.survey.HealthSurvey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PlacedFindingsTest {
    private final HealthScene health = HealthScene.ofThree();

    @Test
    void aHealthyClusterHasNone() {
        health.scene.running("m1", "web");

        assertThat(PlacedFindings.of(health.report())).isEqualTo(PlacedFindings.NONE);
    }

    @Test
    void aLostPoolIsOneFindingOnTheMemberThePoolAndTheInstancesThatNeedIt() {
        health.pools.add(HealthScene.pool("data", "dir", "Created"));
        health.facts.put(
                "m2",
                HealthScene.facts("7.0.2", "10.0", "GenuineIntel", 0, HealthScene.usage(99, 1)));
        health.scene
                .add(wasRunning("db"))
                .add(wasRunning("other").device("root", "type=disk", "path=/", "pool=data"))
                .add(Guest.stopped("elsewhere").on("m3"))
                .running("m2", "web");
        health.warn(Availability.POOL_WARNING, "new", "m2", "");
        var lost = new Availability.Item("m2", Availability.Kind.POOL, "", "default");
        var report = report(new Availability(Map.of(lost, Availability.State.UNAVAILABLE)));

        assertThat(briefs(report))
                .containsOnly(
                        "m2: Pool default is unavailable",
                        "default: Unavailable on m2",
                        "db: cannot start",
                        "web: cannot restart",
                        "other: did not start");
        assertThat(HealthScene.said(report.headline())).isEqualTo("1 error, 1 warning.");
        assertThat(report.causes().effectsOf(report.findings().getFirst()))
                .extracting(Finding::code, Finding::subject)
                .containsExactly(tuple(CheckCode.AUTOSTART_FAILED, "db"));
    }

    @Test
    void aLostPoolDoesNotHideANetworkThatTheServerHasNotNamed() {
        health.warn(Availability.POOL_WARNING, "new", "m2", "");
        health.warn(Availability.NETWORK_WARNING, "new", "m2", "");
        var lost = new Availability.Item("m2", Availability.Kind.POOL, "", "default");

        assertThat(
                        report(new Availability(Map.of(lost, Availability.State.UNAVAILABLE)))
                                .causes()
                                .independent())
                .extracting(Finding::subject)
                .containsExactly("pool@m2", "network@m2");
    }

    private static Guest wasRunning(String name) {
        return Guest.stopped(name).on("m2").with(Instance.LAST_POWER, "RUNNING");
    }

    @Test
    void anOfflineVoterAndTheMissingSpareVoteAreOneFinding() {
        health.scene.status("Offline", "m3");
        var report = health.report();

        assertThat(report.findings())
                .extracting(Finding::code)
                .containsExactly(CheckCode.NO_SPARE_VOTE, CheckCode.MEMBER_OFFLINE);
        assertThat(report.count(Severity.ERROR)).isOne();
        assertThat(briefs(report)).containsExactly("m3: m3 is offline");
        assertThat(
                        HealthScene.said(
                                GroupEvidence.of(
                                        report.groups().getFirst(), report, report.causes())))
                .endsWith(" The database survives no further failure.");
    }

    @Test
    void aLostQuorumIsNoMereEffect() {
        health.scene.status("Offline", "m2", "m3");

        assertThat(HealthScene.said(health.report().groups().getFirst().headline()))
                .isEqualTo("The database has no quorum");
    }

    @Test
    void aRiskStandsBesideTheStateAndANoteColoursNothing() {
        health.scene
                .add(Guest.running("root").on("m1").with("security.privileged", "true"))
                .add(
                        Guest.running("tied")
                                .on("m1")
                                .device("share", "type=disk", "source=/srv", "path=/mnt"));
        var placed = PlacedFindings.of(health.report());

        var root = new InstanceKey("default", "root");
        assertThat(placed.outageOf(root)).isEmpty();
        assertThat(placed.riskOf(root))
                .map(risk -> HealthScene.said(risk.brief()))
                .contains("privileged");
        assertThat(placed.about(new Entity.Instance("default", "tied"))).hasSize(1);
        assertThat(placed.riskOf(new InstanceKey("default", "tied"))).isEmpty();
    }

    @Test
    void aSingleEventHubIsShownOnItsMember() {
        health.scene.member("m2", "roles", List.of("database", "event-hub"));
        assertThat(briefs(health.report())).containsExactly("m2: The role event-hub has no effect");

        health.scene.member("m3", "roles", List.of("database", "event-hub"));
        assertThat(health.outcome(CheckCode.ROLE_INACTIVE)).isEqualTo("passed");
    }

    @Test
    void twoMembersAreNoControlPlane() {
        List.of("m2", "m3")
                .forEach(name ->
                        health.scene.member(name, "roles", List.of("database", "control-plane")));

        assertThat(health.outcome(CheckCode.ROLE_INACTIVE)).isEqualTo("warning control-plane");
    }

    @Test
    void anUnaskedStopIsAnErrorUntilTheInstanceHasRunOrAWeekHasPassed() {
        health.scene
                .stopped("m1", "mail")
                .add(Guest.stopped("job").on("m1").with("boot.autostart", "false"));
        var started = health.image().instances().getFirst().lastUsedAt();
        var recently = HealthScene.NOW.minusSeconds(60);

        assertThat(outcome("mail", recently, started)).isEqualTo("error mail");
        assertThat(outcome("job", recently, started)).isEqualTo("note job");
        assertThat(outcome("mail", recently, started.minusSeconds(1))).isEqualTo("passed");
        assertThat(outcome("mail", recently.minus(Duration.ofDays(7)), started))
                .isEqualTo("passed");
        assertThat(outcome("gone", recently, started)).isEqualTo("passed");
        assertThat(health.outcome(CheckCode.STOPPED_ITSELF)).isEqualTo("does not apply");
    }

    private String outcome(String instance, Instant at, Instant started) {
        var stop = new UnaskedStops.Stop(new InstanceKey("default", instance), at, started);
        return HealthScene.outcome(report(new UnaskedStops(List.of(stop), true)), "STOPPED_ITSELF");
    }

    private HealthReport report(Record observation) {
        var survey = new HealthSurvey(health.facts, Map.of(), new CephSurvey.Unasked());
        return HealthChecks.evaluate(
                health.image().withObservation(observation), survey, HealthScene.NOW);
    }

    private static List<String> briefs(HealthReport report) {
        var briefs = new ArrayList<String>();
        PlacedFindings.of(report)
                .byEntity()
                .forEach((entity, findings) ->
                        findings.forEach(placed ->
                                briefs.add(
                                        entity.name() + ": " + HealthScene.said(placed.brief()))));
        return briefs;
    }
}
