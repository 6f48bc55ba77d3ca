package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.expected.InstanceResult;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.forecast.Destination;
import dev.pileus.model.forecast.Destination.MovesTo;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.UserImpact;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.InstanceForecast;
import dev.pileus.model.forecast.maintenance.RestoreForecast;
import dev.pileus.model.forecast.placement.ScriptletResult;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.settings.placement.ScriptletExample;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealPileus;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/// Real evacuations end where plans under a placement scriptlet say.
class ScriptletForecastIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /// A container that has only just started may miss the request to shut down.
    private static final String QUICK_STOP = "boot.host_shutdown_timeout=2";

    /// Sees earlier moves in the instances and counts of members.
    private static final String APART =
            """
            def instance_placement(request, candidate_members):
                def weight(name):
                    mine = request.config["user.service"]
                    there = get_instances(request.project, name)
                    same = [i for i in there if i.expanded_config["user.service"] == mine and not i.status]
                    return (len(same), get_instances_count(location = name), name)
                set_target(min([m.server_name for m in candidate_members], key = weight))
            """;

    /// Reads what members report, and fails for one instance.
    private static final String REFUSING =
            """
            def instance_placement(request, candidate_members):
                if request.name == "a2":
                    fail("a2 stays", [m.server_name for m in get_cluster_members() if m.server_name == "m1"])
                if (get_cluster_member_resources("m3").cpu.sockets[0].cores
                        and get_cluster_member_state("m3").sysinfo.total_ram > 0
                        and get_project(request.project).name == "default"):
                    set_target("m3")
            """;

    @Nested
    @RealIncus
    class OnIncus {
        @Test
        void evacuatesAsPredicted(IncusCluster cluster) throws InterruptedException {
            check(cluster, new MovesTo("m3"));
        }
    }

    @Nested
    @RealIncus6
    class OnIncus6 {
        @Test
        void evacuatesAsPredicted(Incus6Cluster cluster) throws InterruptedException {
            check(cluster, new Destination.NotReached());
        }
    }

    @Nested
    @RealPileus
    class OnOurEngine {
        @Test
        void evacuatesAsPredicted(PileusCluster cluster) throws InterruptedException {
            check(cluster, new Destination.NotReached());
        }
    }

    /// @param afterFailure where the instance goes that follows a refused one
    private static void check(RealCluster cluster, Destination afterFailure)
            throws InterruptedException {
        try (var server = Peers.overSocket(cluster, "m2")) {
            cluster.launch(
                    "a1",
                    "m1",
                    "-c",
                    "user.service=web",
                    "-c",
                    "user.members=m3",
                    "-c",
                    QUICK_STOP);
            cluster.launch("a2", "m1", "-c", QUICK_STOP, "-c", "user.service=db");
            cluster.launch("a3", "m1", "-c", QUICK_STOP, "-c", "user.service=web");
            // every example is accepted, and survives a placement
            for (var example : ScriptletExample.values()) {
                cluster.client("config", "set", ScriptletSetup.KEY + "=" + example.source());
                cluster.client("init", "--empty", "probe", "-c", "user.pileus.apart=web");
                cluster.client("delete", "probe");
            }

            var apart = plan(cluster, server, APART);
            assertThat(destinations(apart))
                    .containsExactly(new MovesTo("m2"), new MovesTo("m3"), new MovesTo("m3"));
            evacuateAndRestore(server, apart);

            var preferred = plan(cluster, server, ScriptletExample.PREFERRED.source());
            assertThat(destinations(preferred)).startsWith(new MovesTo("m3"), new MovesTo("m2"));
            evacuateAndRestore(server, preferred);

            failsAsPredicted(server, plan(cluster, server, REFUSING), afterFailure);
        } finally {
            cluster.client("config", "unset", ScriptletSetup.KEY);
            cluster.tidy();
        }
    }

    private static void evacuateAndRestore(ServerApi server, EvacuationForecast plan) {
        var result = new MaintenanceRun(server).carryOut(plan);
        assertThat(result.isDone()).as("%s", result.ending()).isTrue();
        for (var one : result.instances()) {
            assertThat(plan.forecast(one.instance()).orElseThrow().destination().targets())
                    .contains(one.location());
        }
        var restore = RestoreForecast.of(Witness.image(server), "m1", RestoreMode.EVERYTHING);
        assertThat(new MaintenanceRun(server).carryOut(restore).isDone()).isTrue();
    }

    private static void failsAsPredicted(
            ServerApi server, EvacuationForecast plan, Destination afterFailure) {
        assertThat(destinations(plan))
                .containsExactly(new MovesTo("m3"), new Destination.ScriptletFails(), afterFailure);
        var failure =
                (ScriptletResult.Fails) plan.instances().get(1).scriptlet().orElseThrow().result();

        var result = new MaintenanceRun(server).carryOut(plan);

        assertThat(result.ending().toString()).contains(failure.message());
        assertThat(result.instances())
                .map(InstanceResult::location)
                .containsExactly(
                        "m3", "m1", afterFailure instanceof MovesTo(var member) ? member : "m1");
        var after = Witness.image(server);
        for (var one : plan.instances()) {
            assertThat(after.instance(one.key()).orElseThrow().isUp())
                    .as(one.instance())
                    .isEqualTo(one.meanwhile() != UserImpact.STOPPED_BY_FAILURE);
        }
    }

    private static EvacuationForecast plan(RealCluster cluster, ServerApi server, String scriptlet)
            throws InterruptedException {
        cluster.client("config", "set", ScriptletSetup.KEY + "=" + scriptlet);
        Peers.awaitQuiet(server);
        try (var live = Witness.watch(server)) {
            assertThat(live.awaitImage(image -> isReady(image, scriptlet), TIMEOUT)).isTrue();
            return EvacuationForecast.of(live.image(), "m1", EvacuationMode.AUTOMATIC);
        }
    }

    private static boolean isReady(ClusterImage image, String scriptlet) {
        return ScriptletSetup.saved(image).source().strip().equals(scriptlet.strip())
                && image.members().stream()
                        .allMatch(one ->
                                one.load().filter(load -> load.processors() > 0).isPresent());
    }

    private static List<Destination> destinations(EvacuationForecast plan) {
        return plan.instances().stream().map(InstanceForecast::destination).toList();
    }
}
