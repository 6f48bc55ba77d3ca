package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.StoredBackups;
import dev.pileus.model.cluster.ties.BridgeForwards;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.rolling.plan.CapacityRules;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.report.RollingBriefings;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RollingStartsTest {
    private final Scene scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3");

    @Test
    void aStartThatWillFailIsAnObstacle() {
        scene.pool("p", "dir")
                .volumeInProfile("p", "v")
                .add(
                        Guest.running("db")
                                .with("cluster.evacuate", "migrate")
                                .device("data", "type=disk", "pool=p", "source=v", "path=/v"));

        assertThat(FakeConsole.texts(plan().obstacles()))
                .contains("db will not start on m2", "p/v");
    }

    @Test
    void aBlockedWayBackIsAnObstacle() {
        var backups = new StoredBackups(Map.of(new InstanceKey("default", "db"), 1), Map.of());
        var image = scene.running("m1", "db").image().withObservation(backups);

        var plan =
                RollingPlan.of(
                        FakeConsole.request(RollingRequest.Job.REBOOT, List.of("m1")), image);

        assertThat(FakeConsole.texts(plan.obstacles())).contains("db could not return to m1");
    }

    @Test
    void aFullTargetIsACautionOnlyIfNoOtherMemberHasRoom() {
        scene.add(Guest.running("db").vm().with("limits.memory", "32GiB"))
                .uses("m1", 40, 0)
                .uses("m2", 126, 0)
                .uses("m3", 1, 0);
        assertThat(FakeConsole.texts(plan().cautions())).doesNotContain("db may not run");

        scene.uses("m3", 126, 0);
        assertThat(plan().obstacles()).isEmpty();
        assertThat(FakeConsole.texts(plan().cautions()))
                .contains("db may not run on m2", "free memory");
    }

    @Test
    void aLackThatACacheMayExplainIsACautionThatNamesIt() {
        scene.pool("tank", "zfs")
                .add(Guest.running("db").vm().with("limits.memory", "32GiB"))
                .uses("m1", 40, 0)
                .uses("m2", 120, 0)
                .uses("m3", 120, 0);

        assertThat(plan().obstacles()).isEmpty();
        assertThat(FakeConsole.texts(plan().cautions()))
                .contains("since the cache of ZFS counts as used");
    }

    @Test
    void aForwardThatStaysBehindIsACaution() {
        scene.network("br", "bridge")
                .add(
                        Guest.running("web")
                                .device("eth0", "type=nic", "network=br", "ipv4.address=10.0.0.5"));
        var forward = new BridgeForwards.Forward("m1", "192.0.2.1", "80/tcp", "10.0.0.5");
        var bridge = new BridgeForwards.Bridge(List.of(forward), Map.of(), false);

        var plan =
                RollingPlan.of(
                        FakeConsole.request(RollingRequest.Job.REBOOT, List.of("m1")),
                        scene.image().withObservation(new BridgeForwards(Map.of("br", bridge))));

        assertThat(plan.obstacles()).isEmpty();
        assertThat(FakeConsole.texts(plan.cautions()))
                .contains(
                        "192.0.2.1:80 stops answering after the move of web to m2",
                        "The forward 192.0.2.1 (port 80/tcp) of the bridge br stays on m1");
    }

    @Test
    void namesTheInstancesThatRestart() {
        scene.running("m1", "web1", "web2")
                .stopped("m1", "idle")
                .running("m2", "other")
                .add(Guest.running("live").vm().with("migration.stateful", "true"))
                .add(Guest.running("db").with("cluster.evacuate", "stop"))
                .add(Guest.running("visitor").with("volatile.evacuate.origin", "m3"));

        assertThat(FakeConsole.texts(plan().cautions()))
                .contains(
                        "2 instances will restart twice",
                        ": web1, web2.",
                        "1 instance will restart at least once: visitor.");
    }

    @Test
    void namesTheContainersThatMoveByRsyncWithoutAWarningThatPauses() {
        scene.pool("plain", "dir").network("ovn", "ovn").add(unarchivable());

        var plan = plan();

        assertThat(FakeConsole.texts(plan.cautions()))
                .contains("1 container may lose hard links and ACLs");
        var forecast = CapacityRules.evacuationForecast(scene.image(), "m1", plan.request());
        var pausing =
                CapacityRules.warnings(forecast, List.of("m1")).stream()
                        .map(CapacityRules.Warning::remark);
        assertThat(FakeConsole.texts(pausing.toList())).doesNotContain("hard links");
    }

    @Test
    void theReviewNamesEachEffectOnceAndTheWorstFirst() {
        scene.pool("plain", "dir")
                .network("ovn", "ovn")
                .add(unarchivable())
                .add(Guest.running("db").with("cluster.evacuate", "stop"))
                .add(Guest.running("job").passing());
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());

        var briefing = RollingBriefings.of(plan(), List.of(), scene.image(), english);

        assertThat(english.text(briefing.headline()))
                .startsWith("Data of 1 instance will be lost.");
        assertThat(briefing.lines())
                .map(line -> english.text(line.remark().headline()))
                .filteredOn(text -> text.matches(".*\\b(job|web|db)\\b.*"))
                .containsExactly(
                        "job will be deleted",
                        "web may lose hard links and ACLs",
                        "db stays stopped",
                        "web restarts");
        assertThat(briefing.lines().stream().flatMap(line -> line.grounds().stream()))
                .noneMatch(ground -> english.text(ground.sentences()).contains("restart twice"));
    }

    @Test
    void theReviewOfManyMembersSaysHowManyItCounts() {
        var names = IntStream.rangeClosed(1, 42).mapToObj(number -> "m" + number).toList();
        var image = Scene.of(Software.INCUS_NEWEST, names.toArray(String[]::new)).image();
        var plan = RollingPlan.of(FakeConsole.request(RollingRequest.Job.REBOOT, names), image);
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());

        assertThat(english.text(RollingBriefings.of(plan, List.of(), image, english).headline()))
                .startsWith("On the first 40 of 42 members:");
    }

    private RollingPlan plan() {
        return RollingPlan.of(
                FakeConsole.request(RollingRequest.Job.REBOOT, List.of("m1")), scene.image());
    }

    private static Guest unarchivable() {
        return Guest.running("web")
                .with("cluster.evacuate", "migrate")
                .device("root", "type=disk", "path=/", "pool=plain")
                .device("eth0", "type=nic", "network=ovn");
    }
}
