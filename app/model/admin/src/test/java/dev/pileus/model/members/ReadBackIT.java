package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Instance;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.readback.FakeTimer;
import dev.pileus.model.change.readback.Poller;
import dev.pileus.model.change.readback.ResultReport.Verdict;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.instances.move.InstanceMove;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Runs plans without their cautions, so that only the read-back can tell what went wrong.
@RealIncus
@Timeout(600)
class ReadBackIT {
    private static final InstanceKey WEB = new InstanceKey("default", "web");

    /// Lies in the members' own network namespaces.
    private static final String BRIDGE = "pltrb0";

    @Test
    void reportsAForwardLeftBehindAndAnInitThatExits() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2).inNamespaces());
                var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            publishWebOnM1(cluster);

            var away = console.attempt(moveWithoutForecast(console, "m1", "m2"));
            assertThat(verdict(away)).isEqualTo(Verdict.DIFFERS);
            assertThat(LiveRequests.said(away.remarks()))
                    .startsWith(
                            "1 result differs from the plan. 192.0.2.7:80/tcp no longer leads to"
                                    + " web: it is published on m1, and web is on m2.");
            assertThat(away.followUp()).isPresent();

            var home = console.attempt(moveWithoutForecast(console, "m2", "m1"));
            assertThat(verdict(home)).isEqualTo(Verdict.AS_PLANNED);

            var evacuated = console.attempt(evacuationWithoutForecast(console));
            assertThat(evacuated.report().orElseThrow().problems())
                    .singleElement()
                    .satisfies(one ->
                            assertThat(PlanCase.ENGLISH.text(one.text()))
                                    .startsWith("192.0.2.7:80/tcp no longer leads to web"));

            awaitRunning(console, "m2");
            console.awaitImage(image ->
                    image.member("m1").orElseThrow().member().status().equals("Evacuated")
                            && image.operations().stream().allMatch(one -> one.isFinished()));
            var restored =
                    console.attempt(
                            console.plan(
                                    new MemberRequest.Restore("m1", RestoreMode.EVERYTHING, "")));
            assertThat(verdict(restored)).isEqualTo(Verdict.AS_PLANNED);

            var move = moveWithoutForecast(console, "m1", "m2");
            var exited =
                    console.attempt(move, new FirstPause(() -> killInitAndAwaitCleanUp(cluster)));
            assertThat(verdict(exited)).isEqualTo(Verdict.DIFFERS);
            assertThat(LiveRequests.said(exited.remarks()))
                    .contains("web is stopped, though it should run.");
        }
    }

    /// Does not wait for the clean-up, during which Incus still lists the container as running.
    @Test
    void reportsAnInitThatExitsAfterAnEvacuationOfSeveral() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2).inNamespaces());
                var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            for (var name : List.of("db", "web")) {
                cluster.launch(name, "m1", "-c", "cluster.evacuate=migrate");
            }
            console.awaitImage(image ->
                    image.instancesOn("m1").stream().filter(Instance::isRunning).count() == 2);

            var result =
                    console.attempt(
                            evacuationWithoutForecast(console),
                            new FirstPause(() -> killInit(cluster)));

            assertThat(verdict(result)).isEqualTo(Verdict.DIFFERS);
            assertThat(result.report().orElseThrow().problems())
                    .singleElement()
                    .satisfies(problem -> assertThat(problem.row()).contains(WEB));
        }
    }

    private static void publishWebOnM1(RealCluster cluster) {
        cluster.client("network", "create", BRIDGE, "--target=m1");
        cluster.client("network", "create", BRIDGE, "--target=m2");
        cluster.client(
                "network", "create", BRIDGE, "ipv4.address=10.77.0.1/24", "ipv6.address=none");
        cluster.launch("web", "m1", "-n", BRIDGE, "-d", "eth0,ipv4.address=10.77.0.50");
        cluster.client("network", "forward", "create", BRIDGE, "192.0.2.7");
        cluster.client(
                "network",
                "forward",
                "port",
                "add",
                BRIDGE,
                "192.0.2.7",
                "tcp",
                "80",
                "10.77.0.50");
    }

    private static void awaitRunning(LiveRequests console, String member) {
        console.awaitImage(
                image -> image.instancesOn(member).stream().anyMatch(Instance::isRunning));
    }

    private static StockCommands commands(LiveRequests console) {
        return PlanFacts.of(console.image(), "").commands();
    }

    private static InstanceMove moveWithoutForecast(LiveRequests console, String from, String to) {
        awaitRunning(console, from);
        var image =
                console.awaitImage(now ->
                        InstanceMove.of(now, List.of(WEB), to, commands(console))
                                .obstacles()
                                .isEmpty());
        var move = InstanceMove.of(image, List.of(WEB), to, commands(console));
        return new InstanceMove(
                move.moves(), move.targets(), move.hindrances(), move.commands(), move.undone());
    }

    private static MaintenancePlan evacuationWithoutForecast(LiveRequests console) {
        awaitRunning(console, "m1");
        var image =
                console.awaitImage(
                        now -> EvacuationForecast.of(now, "m1", EvacuationMode.AUTOMATIC).canRun());
        var plan = EvacuationForecast.of(image, "m1", EvacuationMode.AUTOMATIC);
        return MaintenancePlan.of(
                new EvacuationForecast(
                        plan.member(),
                        plan.mode(),
                        plan.instances(),
                        plan.counts(),
                        plan.quorum(),
                        List.of(),
                        plan.steps(),
                        plan.obstacles(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        plan.claim()),
                commands(console));
    }

    private static Verdict verdict(Outcome result) {
        var report = result.report();
        assertThat(report).as(LiveRequests.said(result.remarks())).isPresent();
        return report.orElseThrow().verdict();
    }

    private static void killInit(RealCluster cluster) {
        var pid = cluster.client("list", "web", "-f", "csv", "-c", "p").strip();
        var init = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
        init.destroyForcibly();
        await("the exit").atMost(Duration.ofMinutes(1)).until(() -> !init.isAlive());
    }

    private static void killInitAndAwaitCleanUp(RealCluster cluster) {
        killInit(cluster);
        // Incus says Stopped, then Running while it cleans up, and then Stopped again.
        await("the clean-up")
                .atMost(Duration.ofMinutes(1))
                .until(() ->
                        cluster.client("config", "get", "web", Instance.LAST_POWER)
                                .equals("STOPPED"));
        cluster.awaitStopped("web");
    }

    /// Runs an action in the read-back's first pause, after the starts have succeeded.
    private static final class FirstPause implements Poller.Timer {
        private final FakeTimer time = new FakeTimer();
        private final Runnable action;

        FirstPause(Runnable action) {
            this.action = action;
        }

        @Override
        public Duration now() {
            return time.now();
        }

        @Override
        public boolean pause(Duration length) {
            if (time.now().isZero()) {
                action.run();
            }
            return time.pause(length);
        }
    }
}
