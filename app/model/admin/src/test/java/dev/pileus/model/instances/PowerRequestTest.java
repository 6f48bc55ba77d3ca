package dev.pileus.model.instances;

import static dev.pileus.model.change.PlanCase.planning;
import static dev.pileus.model.change.SampleImages.incus;
import static dev.pileus.model.change.SampleImages.lxd;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Product;
import dev.pileus.api.StatusCode;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.text.Remark;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PowerRequestTest {
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private static final InstanceKey DB = new InstanceKey("shop", "db");

    private static PlanRequest power(Power power, boolean force, InstanceKey... instances) {
        return new InstanceRequest.ChangePower(power, List.of(instances), force, Instant.EPOCH);
    }

    private static ClusterImage both(Scene scene, int web, int db) {
        return scene.add(Guest.running("web").status(web))
                .add(Guest.running("db").in("shop").status(db))
                .image();
    }

    static Stream<PlanCase> plans() {
        return Stream.of(
                planning(
                                power(Power.START, false, WEB, DB),
                                both(incus(), StatusCode.STOPPED, StatusCode.STOPPED))
                        .steps("web | Start", "db (shop) | Start")
                        .commands("incus start web", "incus start db --project shop")
                        .result("Started 2 instances."),
                planning(
                                power(Power.START, false, WEB, DB),
                                both(incus(), StatusCode.RUNNING, StatusCode.STOPPED))
                        .steps("db (shop) | Start")
                        .commands("incus start db --project shop")
                        .result("Started db (shop)."),
                planning(
                                power(Power.STOP, true, WEB, DB),
                                both(incus(), StatusCode.FROZEN, StatusCode.STOPPED))
                        .steps("web | Stop | at once, without a clean shutdown")
                        .commands("incus stop web --force")
                        .result("web is stopped."),
                planning(
                                power(Power.STOP, false, WEB),
                                incus().add(Guest.running("web").passing()).image())
                        .steps("web | Stop")
                        .commands("incus stop web")
                        .destructive()
                        .acknowledgement(
                                "Delete web: ephemeral instances are deleted when they stop")
                        .result("web is stopped."),
                planning(
                                power(Power.RESTART, false, WEB),
                                both(incus(), StatusCode.READY, StatusCode.READY))
                        .remote("eu")
                        .steps("web | Restart")
                        .commands("incus restart eu:web")
                        .result("Restarted web."),
                planning(
                                power(Power.FREEZE, false, WEB, DB),
                                both(incus(), StatusCode.READY, StatusCode.FROZEN))
                        .steps("web | Freeze")
                        .commands("incus pause web")
                        .result("web is frozen."),
                planning(
                                power(Power.UNFREEZE, false, WEB),
                                both(incus(), StatusCode.FROZEN, StatusCode.FROZEN))
                        .steps("web | Unfreeze")
                        .commands("incus resume web")
                        .result("Resumed web."),
                planning(
                                power(Power.UNFREEZE, false, WEB),
                                both(lxd(), StatusCode.FROZEN, StatusCode.FROZEN))
                        .steps("web | Unfreeze")
                        .commands("lxc start web")
                        .result("Resumed web."));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void showsWhatWillHappen(PlanCase row) {
        row.check();
    }

    @Test
    @Timeout(20)
    void findsTheLossesOfManyEphemeralInstancesInLinearTime() {
        var keys =
                IntStream.range(0, 200_000)
                        .mapToObj(index -> new InstanceKey("default", "job" + index))
                        .toList();
        var titles = keys.stream().map(InstanceKey::title).toList();
        var commands = new StockCommands(Product.INCUS, "");

        var plan = new PowerChange(PowerChange.Power.STOP, keys, false, titles, commands);

        assertThat(plan.isDestructive()).isTrue();
    }

    @Test
    void treatsAReadyInstanceAsRunning() {
        var ready = Guest.running("web").status(StatusCode.READY).instance();

        assertThat(ready.isRunning()).isTrue();
        assertThat(Power.values())
                .filteredOn(power -> power.suits(ready))
                .containsExactly(Power.STOP, Power.RESTART, Power.FREEZE);
    }

    @Test
    void restartsAgainOnlyWhatHasNotComeBack() {
        var request =
                InstanceRequest.ChangePower.of(
                        Power.RESTART,
                        List.of(
                                started("a", 10, StatusCode.RUNNING),
                                started("b", 20, StatusCode.RUNNING),
                                started("c", 5, StatusCode.RUNNING)),
                        false);
        var later =
                incus().image()
                        .withInstances(
                                List.of(
                                        started("a", 60, StatusCode.RUNNING),
                                        started("b", 20, StatusCode.RUNNING),
                                        started("c", 60, StatusCode.STOPPED)));

        assertThat(((StepPlan) request.draft(PlanFacts.of(later, ""))).steps())
                .map(StepPlan.Step::subject)
                .containsExactly("b", "c");
    }

    @Test
    void refusesToRepeatARestartOnceAllHaveComeBack() {
        var before =
                List.of(started("a", 10, StatusCode.RUNNING), started("b", 20, StatusCode.RUNNING));
        var after =
                List.of(started("a", 60, StatusCode.RUNNING), started("b", 70, StatusCode.RUNNING));
        var request = InstanceRequest.ChangePower.of(Power.RESTART, before, false);

        assertThat(obstacles(request, before)).isEmpty();
        assertThat(obstacles(request, List.of(after.getFirst(), before.getLast()))).isEmpty();
        assertThat(obstacles(request, after))
                .containsExactly(Remark.danger("plan.obstacle.restarted", "a", 2));
    }

    private static List<Remark> obstacles(PlanRequest request, List<Instance> instances) {
        var facts = PlanFacts.of(incus().image().withInstances(instances), "");
        return Planner.plan(request, facts).obstacles();
    }

    private static Instance started(String name, long second, int status) {
        return Json.mapper()
                .convertValue(
                        Map.of(
                                "name",
                                name,
                                "project",
                                "default",
                                "status_code",
                                status,
                                "last_used_at",
                                Instant.ofEpochSecond(second).toString()),
                        Instance.class);
    }
}
