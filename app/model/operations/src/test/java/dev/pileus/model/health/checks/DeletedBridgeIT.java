package dev.pileus.model.health.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.briefing.Briefings;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.PowerChange.Power;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Compares Health and the plan of a restart with the outcome, after a bridge was deleted on the
/// host.
class DeletedBridgeIT {
    private static final ClusterOptions OPTIONS = ClusterOptions.size(2).inNamespaces();

    @Test
    @RealIncus
    void staysStoppedOnIncus() throws InterruptedException {
        try (var cluster = IncusCluster.start(OPTIONS)) {
            staysStopped(cluster);
        }
    }

    @Test
    @RealLxd
    void staysStoppedOnLxd() throws InterruptedException {
        try (var cluster = LxdCluster.start(OPTIONS)) {
            staysStopped(cluster);
        }
    }

    @Test
    @RealPileus
    @RealContainers
    void ourEngineCreatesTheBridgeAgain() throws InterruptedException {
        try (var cluster = PileusCluster.start(OPTIONS)) {
            createBridge(cluster);
            cluster.inside("m2", "ip", "link", "delete", "lan").output();

            assertThat(restart(cluster)).containsExactly("RESTARTS web restarts");
            cluster.client("restart", "--force", "web");
            assertThat(cluster.client("list", "-f", "csv", "-c", "s")).isEqualTo("RUNNING");
        }
    }

    private static void staysStopped(RealCluster cluster) throws InterruptedException {
        createBridge(cluster);
        assertThat(findings(cluster)).isEmpty();
        cluster.inside("m2", "ip", "link", "set", "lan", "down").output();
        assertThat(findings(cluster)).singleElement().asString().contains("lan is down on m2");
        cluster.inside("m2", "ip", "link", "delete", "lan").output();
        assertThat(findings(cluster)).singleElement().asString().contains("lan is missing on m2");

        assertThat(restart(cluster))
                .singleElement()
                .asString()
                .contains("web stays stopped", "The host interface lan does not exist");
        assertThatThrownBy(() -> cluster.client("restart", "--force", "web"))
                .hasMessageContaining("lan");
        assertThat(cluster.client("list", "-f", "csv", "-c", "s")).isEqualTo("STOPPED");

        cluster.stopDaemon("m2");
        cluster.startDaemon("m2");
        cluster.awaitOnline();
        assertThat(cluster.inside("m2", "ip", "link", "show", "lan").output()).contains("UP");
    }

    private static void createBridge(RealCluster cluster) throws InterruptedException {
        cluster.client("network", "create", "lan", "--target", "m1");
        cluster.client("network", "create", "lan", "--target", "m2");
        cluster.client(
                "network", "create", "lan", "ipv4.address=10.77.0.1/24", "ipv6.address=none");
        cluster.launch("web", "m2", "--network", "lan");
        assertThat(restart(cluster)).containsExactly("RESTARTS web restarts");
    }

    private static List<String> restart(RealCluster cluster) throws InterruptedException {
        var image = read(cluster);
        var request = InstanceRequest.ChangePower.of(Power.RESTART, image.instances(), false);
        return Briefings.effects(Planner.plan(request, PlanFacts.of(image, "")), image);
    }

    private static List<String> findings(RealCluster cluster) throws InterruptedException {
        var image = read(cluster);
        var messages = new Messages(Language.ENGLISH, Clock.systemUTC());
        return HealthChecks.evaluate(image, HealthSurvey.NONE, image.takenAt()).findings().stream()
                .filter(finding -> finding.code() == CheckCode.HALF_CREATED)
                .map(finding -> messages.text(finding.message()))
                .toList();
    }

    private static ClusterImage read(RealCluster cluster) throws InterruptedException {
        try (var api = Peers.overHttps(cluster, "m1")) {
            return FreshImage.read(
                    api, HealthChecks.PARTS, Duration.ofSeconds(30), InstantSource.system());
        }
    }
}
