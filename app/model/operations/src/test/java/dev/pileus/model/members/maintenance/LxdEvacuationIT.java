package dev.pileus.model.members.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberRole;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.expected.InstanceResult.Verdict;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.instances.mover.Settlement;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealLxd;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Compares forecasts with reality where the versions of LXD differ.
@RealLxd
class LxdEvacuationIT {
    private static final String QUICK_STOP = "boot.host_shutdown_timeout=2";

    @Test
    void placesByTheGroupsOfProjectsAndInstancesAsForeseen() {
        try (var cluster = LxdCluster.start(ClusterOptions.size(3).group("g", "m1", "m3"));
                var trial = new ForecastTrial(cluster, new AlarmTally())) {
            RandomOperator.createProject(cluster);
            cluster.launch("limited", "m1", "--project", RandomOperator.PROJECT);
            for (var name : List.of("a", "b", "c")) {
                cluster.lxc("init", "--empty", name, "--target", "m3");
            }
            cluster.launch("grouped", "@g", "-c", QUICK_STOP);
            assertThat(cluster.lxc("list", "grouped", "-f", "csv", "-c", "L")).isEqualTo("m1");
            trial.settledImage();

            // LXD 5.0 chooses m2 for the limited instance, and then refuses it.
            assertThat(trial.underFault(() -> trial.evacuate("m1"))).isTrue();

            assertThat(trial.takeMismatches()).isEmpty();
        }
    }

    @Test
    void anInstanceThatAFailedMoveHasRenamedGetsItsNameBack(@OwnCluster LxdCluster cluster)
            throws IOException, InterruptedException {
        try (var server = Peers.overSocket(cluster, "m1")) {
            cluster.launch("web", "m2", "-c", QUICK_STOP);
            cluster.lxc("exec", "web", "--", "sh", "-c", "echo kept > /data");
            var image =
                    FreshImage.read(
                            server,
                            HealthChecks.PARTS,
                            Duration.ofMinutes(1),
                            InstantSource.system());
            var obstacle =
                    cluster.socket("m1").resolveSibling("storage-pools/default/containers/web");
            Files.createDirectory(obstacle);

            var result =
                    new MaintenanceRun(server)
                            .carryOut(EvacuationForecast.of(image, "m2", EvacuationMode.AUTOMATIC));

            assertThat(result.ending()).isInstanceOf(MaintenanceResult.Ending.MoveFailed.class);
            Files.deleteIfExists(obstacle);
            var name = cluster.lxc("list", "-f", "csv", "-c", "n");
            if (cluster.lxc("version").contains("Server version: 5.0.2")) {
                assertThat(result.instances().getFirst().verdict()).isEqualTo(Verdict.GONE);
                assertThat(name).startsWith("lxd-move-of");
                var mark = MoveMark.all(server.instances().list()).getFirst();
                new Settlement(StepContext.detached(server), mark).finish();
            }
            assertThat(cluster.lxc("exec", "web", "--", "cat", "/data")).isEqualTo("kept");
        }
    }

    @Test
    void noOrdinaryMemberReplacesOneOfThreeWithTheControlPlaneRole(LxdCluster shared) {
        if (!shared.hasExtension("clustering_control_plane")) {
            assertThatThrownBy(() ->
                            shared.lxc("cluster", "role", "add", "m1", MemberRole.CONTROL_PLANE))
                    .hasMessageContaining("Invalid cluster role");
            return;
        }
        try (var cluster = LxdCluster.start(ClusterOptions.size(4));
                var trial = new ForecastTrial(cluster, new AlarmTally())) {
            for (var member : List.of("m1", "m2", "m3")) {
                cluster.lxc("cluster", "role", "add", member, MemberRole.CONTROL_PLANE);
            }
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> !cluster.clusterMember("m4").database());
            var plan = EvacuationForecast.of(trial.settledImage(), "m2", EvacuationMode.AUTOMATIC);
            assertThat(plan.quorum().afterwards()).isEqualTo(Quorum.counted(2, 2));

            assertThat(trial.evacuate("m2")).isTrue();

            var image = trial.settledImage();
            assertThat(Quorum.of(image)).isEqualTo(plan.quorum().afterwards());
            assertThat(MemberVerdict.of(image, "m3").answer()).isEqualTo(MemberVerdict.Answer.NO);
            assertThat(trial.takeMismatches()).isEmpty();
        }
    }
}
