package dev.pileus.model.forecast.maintenance;

import static dev.pileus.model.forecast.Guest.running;
import static dev.pileus.model.forecast.Guest.stopped;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Quorum.MemberCount;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.RestoreForecast.ReturnForecast;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreForecastTest {
    private static final String ORIGIN = "volatile.evacuate.origin";

    @Test
    void bringsBackWhatItsEvacuationMoved() {
        var plan = plan(evacuated(Software.INCUS_6_0_4));

        assertThat(plan.returning())
                .containsExactly(
                        new ReturnForecast("default", "a", true, "m2", UserImpact.RESTARTS),
                        new ReturnForecast("default", "b", false, "m3", UserImpact.WAS_STOPPED),
                        new ReturnForecast("default", "vm", true, "m3", UserImpact.STAYS_UP));
        assertThat(plan.counts())
                .containsExactly(
                        new MemberCount("m1", 2, 5),
                        new MemberCount("m2", 2, 1),
                        new MemberCount("m3", 2, 0));
        assertThat(plan.canRun()).isTrue();
    }

    @Test
    void startsWhatItsEvacuationStopped() {
        assertThat(plan(evacuated(Software.INCUS_6_0_4)).starting()).containsExactly(key("gpu"));
    }

    private static Scene evacuated(Software software) {
        return Scene.of(software, "m1", "m2", "m3")
                .status("Evacuated", "m1")
                .add(stopped("gpu").with("volatile.last_state.power", "RUNNING"))
                .add(stopped("off").with("volatile.last_state.power", "STOPPED"))
                .add(running("a").on("m2").with(ORIGIN, "m1"))
                .add(stopped("b").on("m3").with(ORIGIN, "m1"))
                .add(
                        running("vm")
                                .vm()
                                .on("m3")
                                .with("migration.stateful", "true")
                                .with(ORIGIN, "m1"))
                .add(running("other").on("m2").with(ORIGIN, "m3"));
    }

    @ParameterizedTest
    @CsvSource({
        "INCUS_6_0_4, false",
        "INCUS_NEWEST, true",
        "LXD_5_0, false",
        "LXD_6_9, true",
    })
    void skipsOnlyWhereTheServerDoes(Software software, boolean offered) {
        var plan = RestoreForecast.of(evacuated(software).image(), "m1", RestoreMode.SKIP);

        assertThat(plan.obstacles().contains(new Obstacle.RestoreModeNotOffered(RestoreMode.SKIP)))
                .isNotEqualTo(offered);
        assertThat(RestoreForecast.modesOf(evacuated(software).image()).contains(RestoreMode.SKIP))
                .isEqualTo(offered);
        assertThat(plan.returning()).isEmpty();
        assertThat(plan.starting()).isEmpty();
        assertThat(plan.cautions())
                .contains(new Caution.StayAway(List.of(key("a"), key("b"), key("vm"))));
    }

    @Test
    void warnsOfHoldersThatDoNotAnswer() {
        var scene = evacuated(Software.INCUS_6_0_4).status("Offline", "m2");

        assertThat(plan(scene).cautions())
                .contains(new Caution.HolderOffline(List.of(key("a")), "m2"));
    }

    @Test
    void doubtsInstancesThatAreListedWithoutTheirOrigin() {
        var scene =
                Scene.of(Software.LXD_6_9, "m1", "m2", "m3")
                        .status("Evacuated", "m1")
                        .status("Offline", "m2")
                        .add(stopped("a").on("m2").status(StatusCode.ERROR));

        assertThat(plan(scene).cautions())
                .containsExactly(
                        new Caution.Uncertain(
                                List.of(new Doubt.InstanceStates(List.of(key("a"))))));
    }

    @Test
    void doubtsAnUnreadableInstanceBeforeItsMemberCountsAsOffline() {
        var scene =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                        .status("Evacuated", "m1")
                        .add(stopped("a").on("m2").with(ORIGIN, "m1").status(StatusCode.ERROR));

        assertThat(plan(scene).cautions())
                .containsExactly(
                        new Caution.Uncertain(
                                List.of(new Doubt.InstanceStates(List.of(key("a"))))));
    }

    @Test
    void warnsOfWhatASecondEvacuationStopped() {
        var scene =
                Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3")
                        .status("Evacuated", "m1", "m2")
                        .add(
                                stopped("a")
                                        .on("m2")
                                        .with(ORIGIN, "m1")
                                        .with("volatile.last_state.power", "RUNNING"));

        assertThat(plan(scene).cautions()).contains(new Caution.ComeBackStopped(List.of(key("a"))));
    }

    @Test
    void refusesMembersThatAreNotEvacuated() {
        assertThat(plan(Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3")).obstacles())
                .containsExactly(new Obstacle.NotEvacuated("m1"));
        assertThat(
                        plan(Scene.of(Software.INCUS_6_0_4, "m1", "m2", "m3")
                                        .status("Offline", "m1"))
                                .obstacles())
                .containsExactly(new Obstacle.MemberOffline("m1"));
    }

    private static RestoreForecast plan(Scene scene) {
        return RestoreForecast.of(scene.image(), "m1", RestoreMode.EVERYTHING);
    }

    private static InstanceKey key(String name) {
        return new InstanceKey("default", name);
    }

    @ParameterizedTest
    @CsvSource({"INCUS_NEWEST, WAS_STOPPED, 1", "PILEUS, STARTS_THERE, 0"})
    void knowsWhichServersStartWhatAnotherEvacuationHasStopped(
            Software software, UserImpact impact, int cautions) {
        var held =
                Guest.stopped("web")
                        .on("m2")
                        .with("volatile.evacuate.origin", "m1")
                        .with("volatile.last_state.power", "RUNNING");
        var image =
                Scene.of(software, "m1", "m2", "m3")
                        .status("Evacuated", "m1", "m2")
                        .add(held)
                        .image();

        var plan = RestoreForecast.of(image, "m1", RestoreMode.EVERYTHING);

        assertThat(plan.returning().getFirst().meanwhile()).isEqualTo(impact);
        assertThat(plan.cautions()).hasSize(cautions);
        assertThat(plan.risks()).isEmpty();
    }
}
