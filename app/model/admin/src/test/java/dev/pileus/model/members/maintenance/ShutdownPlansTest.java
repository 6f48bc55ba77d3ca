package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.ForcedStops;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.briefing.EffectTexts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.instances.copies.MoveLosses;
import dev.pileus.model.instances.copies.PoolMove;
import dev.pileus.model.instances.copies.ProjectMove;
import dev.pileus.model.instances.move.ForcedRetry;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.model.members.MaintenancePlan;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Each plan that shuts an instance down names the time that it allows.
class ShutdownPlansTest {
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    private static final InstanceKey DB1 = new InstanceKey("default", "db1");
    private static final String LIMIT = "db1 may take up to 900 s";

    private final ClusterImage image =
            Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                    .add(
                            Guest.running("db1")
                                    .with(ApartRules.KEY, "db")
                                    .with("boot.host_shutdown_timeout", "900"))
                    .add(Guest.running("db2").with(ApartRules.KEY, "db"))
                    .running("m1", "web")
                    .stopped("m1", "idle")
                    .image();
    private final StockCommands commands = new StockCommands(image.server().product(), "");

    @Test
    void aMoveGroupsTheRunningInstancesByTheirLimit() {
        var all = image.instances().stream().map(InstanceKey::of).toList();

        assertThat(limits(InstanceMove.of(image, all, "m2", commands)))
                .contains(
                        LIMIT, "stopped by force", "db2, web may take up to 120 s", "not be forced")
                .doesNotContain("idle");
    }

    @Test
    void anEvacuationNamesTheLimitOfEachInstance() {
        var plan = EvacuationForecast.of(image, "m1", EvacuationMode.AUTOMATIC);

        assertThat(limits(MaintenancePlan.of(plan, commands)))
                .contains(LIMIT, "stopped by force", "db2, web may take up to 120 s");
    }

    @Test
    void aMoveToAPoolOrProjectSaysThatItUsesNoForce() {
        var losses = new MoveLosses(List.of());

        assertThat(limits(new PoolMove("fast", losses).plan(DB1, image, "")))
                .contains(LIMIT, "not be forced");
        assertThat(limits(new ProjectMove("shop", losses).plan(DB1, image, "")))
                .contains(LIMIT, "not be forced");
    }

    @Test
    void aRetryWithForceStatesItsHarmAndForcesNoOtherInstance() {
        var web = new InstanceKey("default", "web");
        var stops = new ForcedStops();
        stops.ignoredShutdown(web);

        var offer =
                ForcedRetry.offer(
                                stops,
                                now ->
                                        MaintenancePlan.evacuation(
                                                now, "m1", EvacuationMode.AUTOMATIC, commands))
                        .orElseThrow();
        var plan = (MaintenancePlan) offer.change().apply(image);

        assertThat(ENGLISH.text(offer.title())).isEqualTo("Try again, and force web off…");
        assertThat(plan.forecast().shutdowns())
                .filteredOn(ShutdownLimit::isImmediate)
                .map(ShutdownLimit::instance)
                .containsExactly(web);
        assertThat(EffectTexts.lines(plan.effects(image)))
                .map(line -> ENGLISH.text(line.remark().sentences()))
                .anyMatch(text ->
                        text.startsWith("web will be stopped by force")
                                && text.contains("lose what"));
        assertThat(limits(plan)).contains(LIMIT).doesNotContain("web");
        assertThat(ForcedRetry.offer(new ForcedStops(), _ -> plan)).isEmpty();
    }

    private static String limits(PlannedChange plan) {
        return plan.sheet(ENGLISH).remarks().stream()
                .filter(ShutdownLimit::isNamedBy)
                .map(remark -> ENGLISH.text(remark.sentences()))
                .toList()
                .toString();
    }
}
