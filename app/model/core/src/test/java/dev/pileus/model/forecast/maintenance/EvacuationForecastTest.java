package dev.pileus.model.forecast.maintenance;

import static dev.pileus.model.forecast.Guest.running;
import static dev.pileus.model.forecast.Guest.stopped;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.Reason;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.ServerRules.NoTargetRule;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.Caution.Refusal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvacuationForecastTest {
    @Test
    void tellsWhatHappensToEachInstance() {
        var scene =
                Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3")
                        .running("m1", "web")
                        .add(running("vm").vm().with("migration.stateful", "true"))
                        .add(running("gpu").device("g", "type=gpu"))
                        .stopped("m1", "batch");

        assertThat(meanwhile(plan(scene)))
                .isEqualTo(
                        Map.of(
                                "web", UserImpact.RESTARTS,
                                "vm", UserImpact.STAYS_UP,
                                "gpu", UserImpact.STOPPED_UNTIL_RESTORE,
                                "batch", UserImpact.WAS_STOPPED));
        assertThat(plan(scene).cautions()).containsExactly(new Caution.Stops(List.of(key("gpu"))));
        assertThat(plan(scene).risks()).isEmpty();
    }

    @Test
    void aFrozenInstanceIsStoppedAndStartedLikeARunningOne() {
        var scene =
                Scene.of(Software.INCUS_6_0_4, "m1", "m2")
                        .add(running("f").status(StatusCode.FROZEN));

        assertThat(meanwhile(plan(scene))).isEqualTo(Map.of("f", UserImpact.RESTARTS));
    }

    @ParameterizedTest
    @CsvSource({
        "INCUS_6_0_4, boot.autostart, true, WAS_STOPPED",
        "INCUS_6_0_4, boot.autostart, false, WAS_STOPPED",
        "INCUS_6_0_4, volatile.last_state.power, RUNNING, STARTS_THERE",
        "INCUS_6_0_4, volatile.last_state.power, STOPPED, WAS_STOPPED",
        "LXD_6_9, boot.autostart, true, WAS_STOPPED",
        "LXD_5_0, boot.autostart, true, WAS_STOPPED"
    })
    void startsOnlyWhatAServerHadStopped(
            Software software, String key, String value, UserImpact expected) {
        var scene = Scene.of(software, "m1", "m2", "m3").add(stopped("a").with(key, value));

        assertThat(meanwhile(plan(scene))).isEqualTo(Map.of("a", expected));
        assertThat(plan(scene).cautions().contains(new Caution.Starts(List.of(key("a")))))
                .isEqualTo(expected == UserImpact.STARTS_THERE);
    }

    @Test
    void lxdMovesAStoppedInstanceThatMustNotStart() {
        var guest =
                stopped("a")
                        .with("boot.autostart", "true")
                        .with("security.protection.start", "true");
        var plan = plan(Scene.of(Software.LXD_6_9, "m1", "m2", "m3").add(guest).running("m1", "b"));

        assertThat(meanwhile(plan))
                .isEqualTo(Map.of("a", UserImpact.WAS_STOPPED, "b", UserImpact.RESTARTS));
    }

    @Test
    void countsArrivalsForTheBadges() {
        var plan =
                plan(
                        Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3", "m4")
                                .running("m1", "a", "b", "c")
                                .add(running("d").with("cluster.evacuate", "stop"))
                                .running("m4", "x", "y"));

        assertThat(plan.arrivals()).containsExactly(Map.entry("m2", 2), Map.entry("m3", 1));
        assertThat(plan.counts())
                .containsExactly(
                        new MemberCount("m1", 4, 1),
                        new MemberCount("m2", 0, 2),
                        new MemberCount("m3", 0, 1),
                        new MemberCount("m4", 2, 2));
    }

    /// Seen on 6.0.4: the loop goes on to stop what is left after the first failure.
    @Test
    void incus604FailsAndLeavesTheRestStopped() {
        var plan = plan(withStuckInstance(Software.INCUS_6_0_4));

        assertThat(meanwhile(plan))
                .isEqualTo(
                        Map.of(
                                "a1", UserImpact.RESTARTS,
                                "a2", UserImpact.STOPPED_BY_FAILURE,
                                "a3", UserImpact.RESTARTS,
                                "a4", UserImpact.STOPPED_BY_FAILURE,
                                "a5", UserImpact.WAS_STOPPED));
        assertThat(plan.forecast(key("a4")).map(InstanceForecast::destination))
                .contains(new Destination.NotReached());
        assertThat(plan.cautions())
                .contains(
                        new Caution.NoTarget(
                                List.of(key("a2")),
                                NoTargetRule.FAILS,
                                List.of(key("a2"), key("a4"))));
        assertThat(plan.canRun()).isTrue();
    }

    @Test
    void newestIncusStopsItInPlace() {
        var plan = plan(withStuckInstance(Software.INCUS_NEWEST));

        assertThat(meanwhile(plan))
                .containsEntry("a2", UserImpact.STOPPED_UNTIL_RESTORE)
                .containsEntry("a3", UserImpact.RESTARTS);
    }

    @Test
    void lxdSkipsIt() {
        var plan = plan(withStuckInstance(Software.LXD_6_9));

        assertThat(meanwhile(plan))
                .containsEntry("a2", UserImpact.STOPPED_UNTIL_RESTORE)
                .containsEntry("a3", UserImpact.RESTARTS);
    }

    @Test
    void lxdLeavesALiveOneRunning() {
        var scene =
                Scene.of(Software.LXD_6_9, "m1", "m2", "m3")
                        .scheduler("m2", "manual")
                        .scheduler("m3", "manual")
                        .add(running("vm").vm().with("migration.stateful", "true"));

        assertThat(meanwhile(plan(scene))).isEqualTo(Map.of("vm", UserImpact.LEFT_RUNNING));
    }

    private static Scene withStuckInstance(Software software) {
        return Scene.of(software, "m1", "m2", "m3")
                .groups("m1", "default", "gpu")
                .running("m1", "a1")
                .add(
                        software == Software.LXD_6_9
                                ? running("a2").architecture("s390x")
                                : running("a2").with("volatile.cluster.group", "gpu"))
                .running("m1", "a3")
                .add(running("a4").with("cluster.evacuate", "stop"))
                .stopped("m1", "a5");
    }

    @Test
    void lxd6EndsAtAContainerThatShouldMoveLive() {
        var scene =
                Scene.of(Software.LXD_6_9, "m1", "m2", "m3")
                        .add(running("a").with("cluster.evacuate", "live-migrate"))
                        .add(running("b").with("cluster.evacuate", "stop"));

        assertThat(meanwhile(plan(scene)))
                .isEqualTo(Map.of("a", UserImpact.LEFT_RUNNING, "b", UserImpact.LEFT_RUNNING));
        assertThat(MemberVerdict.of(scene.image(), "m1").answer())
                .isEqualTo(MemberVerdict.Answer.NO);
    }

    @Test
    void avoidsAMemberThatTheProjectMayNotUseOnLxd50() {
        var scene =
                Scene.of(Software.LXD_5_0, "m1", "m2", "m3")
                        .groups("m3", "gpu")
                        .projectOn("default", "gpu")
                        .running("m1", "a");

        assertThat(plan(scene).arrivals()).containsExactly(Map.entry("m3", 1));
    }

    @Test
    void containersHardlyMoveLive() {
        var scene =
                Scene.of(Software.INCUS_6_0_4, "m1", "m2")
                        .add(running("a").with("cluster.evacuate", "live-migrate"))
                        .add(stopped("b").with("cluster.evacuate", "live-migrate"));

        assertThat(plan(scene).cautions())
                .contains(new Caution.Refused(List.of(key("a")), Refusal.LIVE_CONTAINER));
    }

    @Test
    void stateCannotBeSavedWithoutTheSetting() {
        var scene = Scene.of(Software.INCUS_6_0_4, "m1", "m2").running("m1", "a", "b");
        var plan = EvacuationForecast.of(scene.image(), "m1", EvacuationMode.STATEFUL_STOP);

        assertThat(plan.cautions())
                .contains(new Caution.Refused(List.of(key("a"), key("b")), Refusal.NOT_STATEFUL));
        assertThat(meanwhile(plan)).containsEntry("a", UserImpact.LEFT_RUNNING);
    }

    @Test
    void lxdEndsAtTheFirstRefusal() {
        var scene =
                Scene.of(Software.LXD_6_9, "m1", "m2", "m3")
                        .add(running("a").vm().with("cluster.evacuate", "live-migrate"))
                        .add(running("b").with("cluster.evacuate", "stop"));

        assertThat(meanwhile(plan(scene)))
                .isEqualTo(Map.of("a", UserImpact.LEFT_RUNNING, "b", UserImpact.LEFT_RUNNING));
    }

    @Test
    void diskOfAnUnknownPoolCannotBeForeseen() {
        var scene =
                Scene.of(Software.INCUS_6_0_4, "m1", "m2")
                        .add(running("a").device("d", "type=disk", "pool=p", "path=/d"));

        assertThat(plan(scene).cautions())
                .contains(
                        new Caution.NotPredictable(List.of(key("a")), Destination.Cause.POOL_KIND));
    }

    @Test
    void diskOfALocalPoolStopsItsInstanceAndOfASharedOneMoves() {
        var scene =
                Scene.of(Software.INCUS_6_0_4, "m1", "m2")
                        .pool("local", "dir")
                        .pool("shared", "ceph")
                        .add(running("a").device("d", "type=disk", "pool=local", "path=/d"))
                        .add(running("b").device("d", "type=disk", "pool=shared", "path=/d"));

        assertThat(meanwhile(plan(scene)))
                .isEqualTo(Map.of("a", UserImpact.STOPPED_UNTIL_RESTORE, "b", UserImpact.RESTARTS));
    }

    @Test
    void warnsOfSurroundings() {
        var scene =
                Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3")
                        .status("Offline", "m2")
                        .status("Evacuated", "m3")
                        .add(running("a").with("volatile.evacuate.origin", "m3"))
                        .add(running("b").with("volatile.evacuate.origin", "m1"))
                        .unread(UnreadPart.Part.OPERATIONS, "timeout");
        var cautions = plan(scene).cautions();

        assertThat(cautions)
                .contains(
                        new Caution.LastOnlineMember(),
                        new Caution.OthersInMaintenance(List.of("m3")),
                        new Caution.OriginElsewhere(List.of(key("a")), "m3"),
                        new Caution.StaleImage())
                .hasAtLeastOneElementOfType(Caution.WoundedQuorum.class);
    }

    @Test
    void ephemeralInstancesGoNowhere() {
        var scene =
                Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3")
                        .add(running("once").passing())
                        .add(stopped("rest").passing());
        var plan = plan(scene);
        assertThat(meanwhile(plan))
                .isEqualTo(Map.of("once", UserImpact.DELETED, "rest", UserImpact.WAS_STOPPED));
        assertThat(plan.forecast(key("once")).orElseThrow().destination())
                .isEqualTo(new Destination.Deleted());
        assertThat(plan.cautions()).containsExactly(new Caution.Deleted(List.of(key("once"))));
        assertThat(plan.risks()).isEmpty();
        assertThat(plan.counts())
                .containsExactly(
                        new MemberCount("m1", 2, 0),
                        new MemberCount("m2", 0, 1),
                        new MemberCount("m3", 0, 0));
    }

    @Test
    void onlyMemberOfNewestIncusStopsEverything() {
        var scene = Scene.of(Software.INCUS_NEWEST, "m1").running("m1", "a");

        assertThat(plan(scene).instances().getFirst().why()).isEqualTo(new Reason.OnlyMember());
        assertThat(meanwhile(plan(scene))).isEqualTo(Map.of("a", UserImpact.STOPPED_UNTIL_RESTORE));
        assertThat(plan(scene).cautions()).contains(new Caution.SingleMember());
        assertThat(EvacuationForecast.of(scene.image(), "m1", EvacuationMode.MIGRATE).obstacles())
                .containsExactly(new Obstacle.SingleMemberCannotMove(EvacuationMode.MIGRATE));
    }

    @Test
    void onlyMemberOf604FailsUnlessToldToStop() {
        var scene = Scene.of(Software.INCUS_6_0_4, "m1").running("m1", "a");
        var stopping = EvacuationForecast.of(scene.image(), "m1", EvacuationMode.STOP);

        assertThat(meanwhile(plan(scene))).isEqualTo(Map.of("a", UserImpact.STOPPED_BY_FAILURE));
        assertThat(meanwhile(stopping)).isEqualTo(Map.of("a", UserImpact.STOPPED_UNTIL_RESTORE));
    }

    @Test
    void sendsAutomaticAsAnEmptyMode() {
        var step = plan(Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3")).steps().getFirst();

        assertThat(step.sentence())
                .isEqualTo(new PlanStep.Sentence.Evacuate("m1", EvacuationMode.AUTOMATIC));
        assertThat(EvacuationMode.AUTOMATIC.word()).isEmpty();
    }

    private static EvacuationForecast plan(Scene scene) {
        return EvacuationForecast.of(scene.image(), "m1", EvacuationMode.AUTOMATIC);
    }

    private static Map<String, UserImpact> meanwhile(EvacuationForecast plan) {
        return plan.instances().stream()
                .collect(Collectors.toMap(InstanceForecast::instance, InstanceForecast::meanwhile));
    }

    private static InstanceKey key(String name) {
        return new InstanceKey("default", name);
    }
}
